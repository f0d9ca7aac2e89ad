{{- $name := include "simpul.name" . }}
{{- $service := .Values.service | default dict }}
# For clients. Every node serves the whole API.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  {{- include "simpul.metadata" (dict "root" . "annotations" $service.annotations) | nindent 2 }}
spec:
  {{- /* The default is left out, so that an upgrade keeps a type that was set with kubectl. */}}
  {{- if ne ($service.type | default "ClusterIP") "ClusterIP" }}
  type: {{ $service.type }}
  {{- end }}
  {{- with $service.loadBalancerSourceRanges }}
  loadBalancerSourceRanges: {{ toJson . }}
  {{- end }}
  selector:
    app: {{ $name }}
  ports:
    - name: http
      port: 8001
      appProtocol: https
