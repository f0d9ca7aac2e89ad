{{/* What all pods have in common. Takes root, and for the pods of a StatefulSet their labels as spread. */}}
{{- define "simpul.pod" -}}
{{- $values := .root.Values -}}
# Otherwise Kubernetes adds variables that begin with SIMPUL_.
enableServiceLinks: false
automountServiceAccountToken: false
{{- with include "simpul.serviceAccount" .root }}
serviceAccountName: {{ quote . }}
{{- end }}
securityContext: {{- include "simpul.podSecurity" .root | nindent 2 }}
{{- range $field, $value := pick $values "imagePullSecrets" "tolerations" "nodeSelector" "priorityClassName" }}
{{- if $value }}
{{ $field }}: {{- toYaml $value | nindent 2 }}
{{- end }}
{{- end }}
{{- if .spread }}
{{ include "simpul.spread" . }}
{{- else if $values.affinity }}
affinity: {{- toYaml $values.affinity | nindent 2 }}
{{- end }}
{{- end }}

{{- define "simpul.serviceAccount" -}}
{{- with .Values.serviceAccount }}
{{- if .name }}{{ .name }}{{ else if .create }}{{ include "simpul.name" $ }}{{ end }}
{{- end }}
{{- end }}

{{- define "simpul.podSecurity" -}}
{{- $context := dict "runAsNonRoot" true "seccompProfile" (dict "type" "RuntimeDefault") }}
{{- if ne (toString .Values.fixedUser) "false" }}
{{- $context = merge $context (dict "runAsUser" 10001 "fsGroup" 10001) }}
{{- end }}
{{- range $field, $value := .Values.podSecurityContext }}
{{- $_ := set $context $field $value }}
{{- end }}
{{- toYaml $context }}
{{- end }}

{{- define "simpul.containerSecurity" -}}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]
{{- end }}

{{/* Takes root and spread. A pod stays Pending rather than share a machine, whose loss would take the majority. */}}
{{- define "simpul.spread" -}}
{{- $affinity := merge (dict "podAntiAffinity" dict) (.root.Values.affinity | default dict | deepCopy) -}}
{{- $required := "requiredDuringSchedulingIgnoredDuringExecution" -}}
{{- $ownTerm := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" (dict "matchLabels" .spread) -}}
{{- $addedTerms := get $affinity.podAntiAffinity $required | default list -}}
{{- $_ := set $affinity.podAntiAffinity $required (prepend $addedTerms $ownTerm) -}}
affinity: {{- toYaml $affinity | nindent 2 }}
topologySpreadConstraints:
  - maxSkew: 1
    topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: ScheduleAnyway
    labelSelector:
      matchLabels: {{ toJson .spread }}
{{- end }}
