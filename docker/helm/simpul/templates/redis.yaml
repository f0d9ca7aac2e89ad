{{- if not .Values.redis.urlSecret }}
{{- $name := printf "%s-redis" (include "simpul.name" .) }}
{{- $selector := dict "app" $name }}
{{- $isGroup := include "simpul.isGroup" . }}
{{- $start := ternary "python3 -m simpul_server.cli.host.redis_pod server" "/scripts/redis-start" (empty $isGroup) }}
{{- /* The chart passes these defaults, so that a pinned image gets them too. */}}
{{- $defaults := ternary dict (dict "latency-monitor-threshold" 50) (empty $isGroup) }}
{{- if hasKey .Values.redis.settings "maxmemory" }}{{ fail "Set redis.maxmemory instead of redis.settings.maxmemory" }}{{ end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  {{- include "simpul.metadata" (dict "root" .) | nindent 2 }}
data:
  redis-cli: | {{- .Files.Get "files/redis-cli.sh" | trim | nindent 4 }}
  {{- if $isGroup }}
  redis-ready: | {{- print (.Files.Get "files/redis-ready.sh") (.Files.Get "files/redis-ready-group.sh") | trim | nindent 4 }}
  redis-start: | {{- .Files.Get "files/redis-start-group.sh" | trim | nindent 4 }}
  {{- else }}
  redis-ready: | {{- .Files.Get "files/redis-ready.sh" | trim | nindent 4 }}
  {{- end }}
{{- include "simpul.members" (dict "root" . "name" $name "selector" $selector "ports" (dict "redis" 6379)) }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  {{- include "simpul.metadata" (dict "root" .) | nindent 2 }}
spec:
  replicas: {{ include "simpul.replicas" . }}
  serviceName: {{ $name }}
  # A server is ready only with another one.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{ toJson $selector }}
  template:
    metadata: {{- include "simpul.podMetadata" (dict "root" . "labels" $selector) | nindent 6 }}
    spec:
      {{- include "simpul.pod" (dict "root" . "spread" $selector) | nindent 6 }}
      # Time for Redis to write its files.
      terminationGracePeriodSeconds: 60
      # As process 1, the start script would ignore SIGTERM while it waits.
      shareProcessNamespace: true
      containers:
        - name: redis
          {{- with include "simpul.memoryWarning" . }}
          command: [sh, -c, 'echo "$0" >&2; exec {{ $start }}', {{ quote . }}]
          {{- else }}
          command: {{ splitList " " $start | toJson }}
          {{- end }}
          image: {{ .Values.redis.image | default (include "simpul.image" .) | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          # So that `kubectl describe pod` shows why a start failed, as with an image that has no Redis.
          terminationMessagePolicy: FallbackToLogsOnError
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: REDIS_HOSTS
              value: {{ include "simpul.redisHosts" . }}
            - name: REDIS_SETTINGS
              value: {{ mustMergeOverwrite $defaults (.Values.redis.settings | default dict) (dict "maxmemory" .Values.redis.maxmemory "appendfsync" (include "simpul.appendfsync" .)) | toJson | quote }}
            {{- if include "simpul.isIPv6" . }}
            # The probe uses 127.0.0.1, which every pod has.
            - name: REDIS_BIND
              value: "0.0.0.0 ::"
            {{- end }}
            {{- include "simpul.redisPasswordVariable" . | nindent 12 }}
          {{- include "simpul.containerSecurity" . | nindent 10 }}
          volumeMounts:
            - name: data
              mountPath: /data
            - name: tmp
              mountPath: /tmp
            - name: tls
              mountPath: /tls
              readOnly: true
            - name: scripts
              mountPath: /scripts
              readOnly: true
          ports:
            - name: redis
              containerPort: 6379
          readinessProbe:
            exec:
              command: [/scripts/redis-ready]
            periodSeconds: 2
            timeoutSeconds: 5
            # Time for the nodes to count this server, before the next one stops.
            successThreshold: 2
          resources: {{- toYaml .Values.redis.resources | nindent 12 }}
      volumes:
        - name: tmp
          emptyDir: {}
        - name: scripts
          configMap:
            name: {{ $name }}
            defaultMode: 365 # r-xr-xr-x
        # The names that the files have on the hosts of `simpul init`.
        - name: tls
          secret:
            secretName: {{ include "simpul.tlsSecret" . }}
            items:
              - key: ca.crt
                path: ca.pem
              - key: tls.crt
                path: node.pem
              - key: tls.key
                path: redis-key.pem
  {{- include "simpul.volumeClaim" .Values.redis.storage | nindent 2 }}
{{- end }}
