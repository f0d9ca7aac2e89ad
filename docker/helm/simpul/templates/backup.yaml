{{- define "simpul.backupContainer" -}}
image: {{ include "simpul.image" . | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
# redis-check-rdb loads one key at a time, and the largest can be a whole queue.
resources: {{- toYaml .Values.redis.resources | nindent 2 }}
{{ include "simpul.containerSecurity" . }}
{{- end }}

{{- $name := include "simpul.name" . }}
# docker/helm/with-volume starts this pod, with the name of a claim.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-volume-pod
  {{- include "simpul.metadata" (dict "root" .) | nindent 2 }}
data:
  pod: |
    apiVersion: v1
    kind: Pod
    metadata:
      generateName: {{ $name }}-volume-
      {{- include "simpul.podMetadata" (dict "root" .) | nindent 6 }}
    spec:
      {{- include "simpul.pod" (dict "root" .) | nindent 6 }}
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
      containers:
        - name: volume
          command: [sleep, "21600"]
          {{- include "simpul.backupContainer" . | nindent 10 }}
          volumeMounts:
            - name: data
              mountPath: /data
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: "@CLAIM@"
{{- if (.Values.backup).claim }}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ include "simpul.backupName" . }}
  {{- include "simpul.metadata" (dict "root" .) | nindent 2 }}
spec:
  schedule: {{ .Values.backup.schedule | default "0 3 * * *" | quote }}
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    metadata: {{- include "simpul.metadata" (dict "root" .) | nindent 6 }}
    spec:
      # The program tries again by itself. Each further pod could replace a good backup by an incomplete one.
      backoffLimit: 0
      # Also ends a pod that stays Pending, as with a missing claim.
      activeDeadlineSeconds: 3600
      template:
        metadata: {{- include "simpul.podMetadata" (dict "root" . "labels" (dict "app" (printf "%s-backup" $name))) | nindent 10 }}
        spec:
          {{- include "simpul.pod" (dict "root" .) | nindent 10 }}
          restartPolicy: Never
          containers:
            - name: backup
              command: [python3, -m, simpul_server.cli.host.pod_backups, back-up]
              args:
                - /data/{{ $name }}
                - --keep={{ .Values.backup.keep | default 7 | int }}
                {{- range include "simpul.voterHosts" . | splitList "," }}
                - --node=https://{{ . }}:8001
                {{- end }}
                {{- if not .Values.redis.urlSecret }}
                - --redis-ca=/tls/ca.crt
                {{- range include "simpul.redisHosts" . | splitList "," }}
                - --redis={{ . }}:6379
                {{- end }}
                {{- end }}
              env:
                - name: SIMPUL_TLS_NODES_CA
                  value: /tls/ca.crt
                {{- include "simpul.clusterSecretVariable" . | nindent 16 }}
                {{- if not .Values.redis.urlSecret }}
                {{- include "simpul.redisPasswordVariable" . | nindent 16 }}
                - name: REDISCLI_AUTH
                  value: $(REDIS_PASSWORD)
                {{- end }}
              {{- include "simpul.backupContainer" . | nindent 14 }}
              volumeMounts:
                - name: data
                  mountPath: /data
                - name: tls
                  mountPath: /tls
                  readOnly: true
          volumes:
            - name: data
              persistentVolumeClaim:
                claimName: {{ quote .Values.backup.claim }}
            - name: tls
              secret:
                secretName: {{ include "simpul.tlsSecret" . }}
                items:
                  - key: ca.crt
                    path: ca.crt
{{- end }}
