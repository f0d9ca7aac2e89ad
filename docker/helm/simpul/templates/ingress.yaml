{{- if (.Values.ingress).enabled }}
{{- $name := include "simpul.name" . }}
{{- $ingress := .Values.ingress }}
{{- if not $ingress.hosts }}{{ fail "Set ingress.hosts, because the nodes accept only the names that they know" }}{{ end }}
{{- $backendProtocol := dict "nginx.ingress.kubernetes.io/backend-protocol" "HTTPS" }}
{{- $annotations := include "simpul.mergedTexts" (list $backendProtocol $ingress.annotations) | fromYaml }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ $name }}
  {{- include "simpul.metadata" (dict "root" . "annotations" $annotations) | nindent 2 }}
spec:
  {{- with $ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- with $ingress.tls }}
  tls: {{- toYaml . | nindent 4 }}
  {{- end }}
  rules:
    {{- range $ingress.hosts }}
    {{- $paths := list dict }}
    {{- if kindIs "map" . }}{{ $paths = .paths | default $paths }}{{ end }}
    - host: {{ include "simpul.ingressHost" . | quote }}
      http:
        paths:
          {{- range $paths }}
          - path: {{ .path | default "/" | quote }}
            pathType: {{ .pathType | default "Prefix" }}
            backend:
              service:
                name: {{ $name }}
                port:
                  number: 8001
          {{- end }}
    {{- end }}
{{- end }}
