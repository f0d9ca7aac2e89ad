{{- $name := include "simpul.name" . }}
# `helm test` takes a lock and passes a message, with a key that expires.
apiVersion: v1
kind: Pod
metadata:
  name: {{ $name }}-test
  {{- include "simpul.podMetadata" (dict "root" . "annotations" (dict "helm.sh/hook" "test" "helm.sh/hook-delete-policy" "before-hook-creation")) | nindent 2 }}
spec:
  {{- include "simpul.pod" (dict "root" .) | nindent 2 }}
  restartPolicy: Never
  containers:
    - name: test
      image: {{ include "simpul.image" . | quote }}
      imagePullPolicy: {{ .Values.image.pullPolicy }}
      # Only the image's own user may enter its working directory.
      workingDir: /
      command:
        - sh
        - -ec
        - |
          key=`simpul keys create helm-test --url "$SIMPUL_URL" --expires 10m \
            --allow lock:use:helm-test/ --allow queue:publish:helm-test/ --allow queue:consume:helm-test/`
          export SIMPUL_KEY="$key"
          simpul lock --wait 60 helm-test/lock -- echo "took a lock"
          message=`date +%s%N`
          simpul queue publish helm-test/messages "$message"
          simpul queue consume helm-test/messages --max 100 --wait 30 | grep "$message"
          echo "passed a message"
      env:
        - name: SIMPUL_URL
          value: https://{{ $name }}:8001
        - name: SSL_CERT_FILE
          value: /tls/ca.crt
        {{- include "simpul.clusterSecretVariable" . | nindent 8 }}
      resources: {{- toYaml .Values.nodes.resources | nindent 8 }}
      {{- include "simpul.containerSecurity" . | nindent 6 }}
      volumeMounts:
        - name: tls
          mountPath: /tls
          readOnly: true
  volumes:
    - name: tls
      secret:
        secretName: {{ include "simpul.tlsSecret" . }}
        items:
          - key: ca.crt
            path: ca.crt
