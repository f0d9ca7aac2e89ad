{{- if .Values.networkPolicies }}
{{- $name := include "simpul.name" . }}
# Port 18001 is for nodes, port 9001 for Prometheus.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
  {{- include "simpul.metadata" (dict "root" .) | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      app: {{ $name }}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - port: 8001
        - port: 9001
    - from:
        - podSelector:
            matchLabels:
              app: {{ $name }}
      ports:
        - port: 18001
{{- if not .Values.redis.urlSecret }}
---
# A pod that can use Redis bypasses the API keys.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}-redis
  {{- include "simpul.metadata" (dict "root" .) | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      app: {{ $name }}-redis
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app: {{ $name }}
        - podSelector:
            matchLabels:
              app: {{ $name }}-redis
      ports:
        - port: 6379
    {{- if (.Values.backup).claim }}
    - from:
        - podSelector:
            matchLabels:
              app: {{ $name }}-backup
      ports:
        - port: 6379
    {{- end }}
{{- end }}
{{- end }}
