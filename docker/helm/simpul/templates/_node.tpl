{{/* The pods of voters and learners. tests/containers/test_chart.py compares them with those of docker/kubernetes. */}}

{{- define "simpul.nodeSettings" -}}
{{- $settings := dict
  "SIMPUL_HOST" (ternary "0.0.0.0" "::" (empty (include "simpul.isIPv6" .)))
  "HTTP_PORT" "8001"
  "METRICS_PORT" "9001"
  "SIMPUL_DATA" "/data/simpul"
  "SIMPUL_HOSTS" (include "simpul.clientHosts" .)
  "SIMPUL_TLS_CERT" "/tls/tls.crt"
  "SIMPUL_TLS_KEY" "/tls/tls.key"
  "SIMPUL_TLS_NODES_CA" "/tls/ca.crt"
-}}
{{- $reserved := concat (keys $settings) (list "NODE_ID" "SELF_URL" "PEERS" "SIMPUL_JOIN" "REDIS_URL" "SIMPUL_CLUSTER_SECRET") }}
{{- $refusal := "The chart sets %s itself. Remove it from %s; values.yaml has hosts, ipFamily, tls, existingSecret and redis.urlSecret" }}
{{- range .Values.nodes.extraEnv }}
{{- if has .name $reserved }}{{ fail (printf $refusal .name "nodes.extraEnv") }}{{ end }}
{{- if eq .name "SIMPUL_ACCEPT_RISKS" }}{{ fail "Move SIMPUL_ACCEPT_RISKS from nodes.extraEnv to nodes.settings, where the chart can add to it" }}{{ end }}
{{- end }}
{{- range $name, $value := .Values.nodes.settings }}
{{- if has $name $reserved }}{{ fail (printf $refusal $name "nodes.settings") }}{{ end }}
{{- $_ := set $settings $name (include "simpul.text" $value) }}
{{- end }}
{{- with include "simpul.acceptedRisks" . }}{{ $_ := set $settings "SIMPUL_ACCEPT_RISKS" . }}{{ end }}
{{- toYaml $settings }}
{{- end }}

{{- define "simpul.clusterSecretVariable" -}}
- name: SIMPUL_CLUSTER_SECRET
  valueFrom:
    secretKeyRef:
      name: {{ include "simpul.secret" . }}
      key: SIMPUL_CLUSTER_SECRET
{{- end }}

{{- define "simpul.redisPasswordVariable" -}}
- name: REDIS_PASSWORD
  valueFrom:
    secretKeyRef:
      name: {{ include "simpul.secret" . }}
      key: REDIS_PASSWORD
{{- end }}

{{- define "simpul.redisUrlVariables" -}}
{{- $hosts := include "simpul.redisHosts" . -}}
{{- if .Values.redis.urlSecret -}}
- name: REDIS_URL
  valueFrom:
    secretKeyRef:
      name: {{ .Values.redis.urlSecret }}
      key: REDIS_URL
{{- else -}}
{{ include "simpul.redisPasswordVariable" . }}
- name: REDIS_URL
  {{- if .Values.small }}
  value: rediss://:$(REDIS_PASSWORD)@{{ $hosts }}:6379/0?ssl_ca_certs=/tls/ca.crt
  {{- else }}
  value: rediss+group://:$(REDIS_PASSWORD)@{{ replace "," ":6379," $hosts }}:6379?ssl_ca_certs=/tls/ca.crt
  {{- end }}
{{- end }}
{{- end }}

{{/* Takes root, and part: voter or learner. */}}
{{- define "simpul.nodePod" -}}
{{- $part := .part -}}
{{- $isVoter := eq $part "voter" -}}
{{- with .root -}}
{{- $name := include "simpul.name" . -}}
{{- $labels := dict "app" $name "part" $part -}}
{{- /* A change of the settings replaces the pods. */ -}}
{{- $annotations := dict "simpul-settings" (include "simpul.nodeSettings" . | sha256sum) -}}
metadata: {{- include "simpul.podMetadata" (dict "root" . "labels" $labels "annotations" $annotations) | nindent 2 }}
spec:
  {{- include "simpul.pod" (dict "root" . "spread" (and $isVoter $labels)) | nindent 2 }}
  terminationGracePeriodSeconds: 30
  containers:
    - name: node
      image: {{ include "simpul.image" . | quote }}
      imagePullPolicy: {{ .Values.image.pullPolicy }}
      envFrom:
        {{- with .Values.nodes.extraEnvFrom }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        - configMapRef:
            name: {{ $name }}
      env:
        - name: NODE_ID
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        {{- if $isVoter }}
        - name: SELF_URL
          value: https://$(NODE_ID).{{ .Release.Namespace }}.svc:8001
        - name: PEERS
          value: https://{{ include "simpul.voterHosts" . | replace "," ":8001,https://" }}:8001
        # For `simpul queue`, `lock` and `cache` in this pod.
        - name: SIMPUL_URL
          value: $(SELF_URL)
        {{- else }}
        - name: POD_IP
          valueFrom:
            fieldRef:
              fieldPath: status.podIP
        - name: SELF_URL
          value: https://{{ if include "simpul.isIPv6" . }}[$(POD_IP)]{{ else }}$(POD_IP){{ end }}:8001
        - name: SIMPUL_JOIN
          value: https://{{ $name }}:8001
        - name: SIMPUL_LEAVE
          value: "1"
        - name: SIMPUL_URL
          value: $(SIMPUL_JOIN)
        {{- end }}
        {{- include "simpul.clusterSecretVariable" . | nindent 8 }}
        {{- include "simpul.redisUrlVariables" . | nindent 8 }}
        {{- range .Values.nodes.extraEnv }}
        - name: {{ quote .name }}
          {{- if .valueFrom }}
          valueFrom: {{- toYaml .valueFrom | nindent 12 }}
          {{- else }}
          value: {{ include "simpul.text" (get . "value") | quote }}
          {{- end }}
        {{- end }}
      ports:
        - name: http
          containerPort: 8001
        - name: nodes
          containerPort: 18001
        - name: metrics
          containerPort: 9001
      {{- if $isVoter }}
      # Rollouts and drains go on only when this voter has rejoined. Later it stays ready without a leader, because
      # queues and caches need none.
      startupProbe:
        exec:
          command:
            - python3
            - -ISc
            - | {{- .Files.Get "files/voter_started.py" | trim | nindent 14 }}
        periodSeconds: 1
        timeoutSeconds: 30
        failureThreshold: 90 # 30 minutes, because each attempt polls for 20 s
      {{- end }}
      readinessProbe:
        httpGet:
          path: /readyz
          port: http
          scheme: HTTPS
        periodSeconds: 2
        timeoutSeconds: 2
        # Longer than a failover of Redis. Otherwise the Service would drop all nodes, and add them again late.
        failureThreshold: 8
      livenessProbe:
        httpGet:
          path: /livez
          port: http
          scheme: HTTPS
        initialDelaySeconds: 120
        periodSeconds: 10
        timeoutSeconds: 5
        failureThreshold: 6
      lifecycle:
        # New requests keep arriving until all machines know that this pod is terminating.
        preStop:
          exec:
            command: [sleep, "5"]
      resources: {{- toYaml .Values.nodes.resources | nindent 8 }}
      {{- include "simpul.containerSecurity" . | nindent 6 }}
      volumeMounts:
        - name: data
          mountPath: /data
        - name: tmp
          mountPath: /tmp
        - name: tls
          mountPath: /tls
          readOnly: true
        {{- if .Values.redis.urlSecret }}
        - name: redis-tls
          mountPath: /redis-tls
          readOnly: true
        {{- end }}
  volumes:
    {{- if not $isVoter }}
    - name: data
      emptyDir: {}
    {{- end }}
    - name: tmp
      emptyDir: {}
    - name: tls
      secret:
        secretName: {{ include "simpul.tlsSecret" . }}
    {{- with .Values.redis.urlSecret }}
    - name: redis-tls
      secret:
        secretName: {{ . }}
        optional: true
        items:
          - key: ca.crt
            path: ca.crt
    {{- end }}
{{- end }}
{{- end }}
