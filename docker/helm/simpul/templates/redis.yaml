{{- define "simpul.redisContainer" -}}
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
  {{- if include "simpul.isGroup" . }}
  # For the scripts in docker/helm.
  - name: REDIS_FAILOVER
    value: simpul
  {{- end }}
  - name: REDIS_SETTINGS
    value: {{ merge (dict "maxmemory" .Values.redis.maxmemory) .Values.redis.settings | toJson | quote }}
  {{- if include "simpul.isIPv6" . }}
  # The probes and the handover use 127.0.0.1, which every pod has.
  - name: REDIS_BIND
    value: "0.0.0.0 ::"
  {{- end }}
  {{- include "simpul.redisPasswordVariable" . | nindent 2 }}
{{ include "simpul.containerSecurity" . }}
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
{{- end }}

{{- if not .Values.redis.urlSecret }}
{{- $name := printf "%s-redis" (include "simpul.name" .) }}
{{- $selector := dict "app" $name }}
{{- $program := "python3 -m simpul_server.cli.host.redis_pod" }}
{{- $isGroup := include "simpul.isGroup" . }}
{{- $start := ternary (printf "%s server" $program) "/scripts/redis-start" (empty $isGroup) }}
{{- $ports := ternary (dict "redis" 6379 "sentinel" 26379) (dict "redis" 6379) (empty $isGroup) }}
{{- $readyEnding := ternary "files/redis-ready-sentinel.sh" "files/redis-ready-group.sh" (empty $isGroup) }}
{{- if hasKey .Values.redis.settings "maxmemory" }}{{ fail "Set redis.maxmemory instead of redis.settings.maxmemory" }}{{ end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  {{- include "simpul.metadata" (dict "root" .) | nindent 2 }}
data:
  redis-cli: | {{- .Files.Get "files/redis-cli.sh" | trim | nindent 4 }}
  redis-ready: | {{- print (.Files.Get "files/redis-ready.sh") (.Files.Get $readyEnding) | trim | nindent 4 }}
  {{- if $isGroup }}
  redis-start: | {{- .Files.Get "files/redis-start-group.sh" | trim | nindent 4 }}
  {{- else }}
  redis-seen: | {{- .Files.Get "files/redis-seen.sh" | trim | nindent 4 }}
  {{- end }}
{{- include "simpul.members" (dict "root" . "name" $name "selector" $selector "ports" $ports) }}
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
      # The handover, and the time for Redis to write its files.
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
          {{- include "simpul.redisContainer" . | nindent 10 }}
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
          {{- if not (or .Values.small $isGroup) }}
          startupProbe:
            exec:
              command: [/scripts/redis-seen]
            periodSeconds: 2
            timeoutSeconds: 10
            # Never end a server that loads its data, or waits for its role.
            failureThreshold: 1000000
          lifecycle:
            preStop:
              exec:
                command: {{ printf "%s hand-over" $program | splitList " " | toJson }}
        - name: sentinel
          command: [sh, -c, "cat /tls/node.pem /tls/ca.pem > /tmp/sentinel.pem && exec {{ $program }} sentinel"]
          {{- include "simpul.redisContainer" . | nindent 10 }}
          ports:
            - name: sentinel
              containerPort: 26379
          readinessProbe:
            exec:
              command: [/scripts/redis-cli, -e, -p, "26379", sentinel, ckquorum, simpul]
            periodSeconds: 5
            timeoutSeconds: 5
          # Sentinel loads a renewed certificate only when it restarts.
          livenessProbe:
            exec:
              command: [sh, -c, 'test "$$(cat /tls/node.pem /tls/ca.pem)" = "$$(cat /tmp/sentinel.pem)"']
            periodSeconds: 20
            timeoutSeconds: 10
          lifecycle:
            # The handover needs this sentinel. Redis deletes its pid file when it has stopped.
            preStop:
              exec:
                command: [sh, -c, 'timeout 40 sh -c "while [ -e /data/redis.pid ]; do sleep 0.2; done" || true']
          resources: {{- toYaml .Values.redis.sentinelResources | nindent 12 }}
          {{- end }}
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
