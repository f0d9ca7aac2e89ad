{{- /* Each Secret is made once, and then copied from the cluster. Like the volumes, it outlasts `helm uninstall`. */}}
{{- $name := include "simpul.name" . }}
{{- if not .Values.existingSecret }}
{{- $saved := (lookup "v1" "Secret" .Release.Namespace $name).data | default dict }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  {{- include "simpul.metadata" (dict "root" . "annotations" (dict "helm.sh/resource-policy" "keep")) | nindent 2 }}
data:
  {{- range list "SIMPUL_CLUSTER_SECRET" "REDIS_PASSWORD" }}
  {{ . }}: {{ get $saved . | default (randAlphaNum 48 | b64enc) | quote }}
  {{- end }}
{{- end }}

{{- if not .Values.tls.existingSecret }}
{{- $ca := dict }}
{{- $savedCa := (lookup "v1" "Secret" .Release.Namespace (printf "%s-ca" $name)).data }}
{{- $saved := lookup "v1" "Secret" .Release.Namespace (printf "%s-tls" $name) }}
{{- if $savedCa }}
{{- $ca = buildCustomCert (get $savedCa "tls.crt") (get $savedCa "tls.key") }}
{{- else }}
{{- $ca = genCA (printf "Simpul CA of %s" .Release.Name) 3650 }}
{{- end }}

{{- $hosts := list (include "simpul.clientHosts" .) (include "simpul.voterHosts" .) (include "simpul.redisHosts" .) "localhost" | join "," }}
{{- $issuedFor := list $hosts .Values.tls.serial $ca.Cert | toJson | sha256sum }}
{{- $files := $saved.data }}
{{- if ne (dig "metadata" "annotations" "simpul-issued-for" "" $saved) $issuedFor }}
{{- $addresses := list "127.0.0.1" }}
{{- $names := list }}
{{- range splitList "," $hosts }}
{{- if regexMatch "^[0-9.]+$" . }}{{ $addresses = append $addresses . }}{{ else }}{{ $names = append $names . }}{{ end }}
{{- end }}
{{- $certificate := genSignedCert $name $addresses $names 800 $ca }}
{{- $files = dict "ca.crt" (b64enc $ca.Cert) "tls.crt" (b64enc $certificate.Cert) "tls.key" (b64enc $certificate.Key) }}
{{- end }}
---
# No pod mounts the key of the authority.
apiVersion: v1
kind: Secret
type: kubernetes.io/tls
metadata:
  name: {{ $name }}-ca
  {{- include "simpul.metadata" (dict "root" . "annotations" (dict "helm.sh/resource-policy" "keep")) | nindent 2 }}
data:
  tls.crt: {{ b64enc $ca.Cert }}
  tls.key: {{ b64enc $ca.Key }}
---
apiVersion: v1
kind: Secret
type: kubernetes.io/tls
metadata:
  name: {{ $name }}-tls
  {{- include "simpul.metadata" (dict "root" . "annotations" (dict "helm.sh/resource-policy" "keep" "simpul-issued-for" $issuedFor)) | nindent 2 }}
data: {{- toYaml $files | nindent 2 }}
{{- end }}
