{{- define "simpul.labels" -}}
app.kubernetes.io/name: simpul
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* Takes maps, of which the later ones win. Makes each value text, because `--set` gives numbers and booleans. */}}
{{- define "simpul.mergedTexts" -}}
{{- $merged := dict }}
{{- range $map := . }}
{{- range $key, $value := $map }}
{{- $_ := set $merged $key (include "simpul.text" $value) }}
{{- end }}
{{- end }}
{{- toYaml $merged }}
{{- end }}

{{/* The labels and annotations of an object. Takes root, and optionally labels and annotations. */}}
{{- define "simpul.metadata" -}}
{{- $values := .root.Values -}}
{{- $own := include "simpul.labels" .root | fromYaml -}}
labels: {{- include "simpul.mergedTexts" (list $values.commonLabels .labels $own) | nindent 2 }}
{{- if or $values.commonAnnotations .annotations }}
annotations: {{- include "simpul.mergedTexts" (list $values.commonAnnotations .annotations) | nindent 2 }}
{{- end }}
{{- end }}

{{/* The same for a pod. */}}
{{- define "simpul.podMetadata" -}}
{{- $values := .root.Values }}
{{- $added := include "simpul.mergedTexts" (list $values.commonLabels $values.podLabels) | fromYaml }}
{{- range $label, $_ := pick $added "app" "part" "app.kubernetes.io/name" "app.kubernetes.io/instance" }}
{{- fail (printf "The chart finds its pods by the label `%s`. Remove it from commonLabels and podLabels" $label) }}
{{- end }}
{{- $labels := include "simpul.mergedTexts" (list $added .labels) | fromYaml }}
{{- $annotations := include "simpul.mergedTexts" (list $values.podAnnotations .annotations) | fromYaml }}
{{- include "simpul.metadata" (dict "root" .root "labels" $labels "annotations" $annotations) }}
{{- end }}
