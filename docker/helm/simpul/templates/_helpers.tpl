{{/* `helm upgrade --reuse-values` ignores values.yaml. So templates must work without each value that 0.11.0 lacks. */}}

{{/* The name of the Service for clients, and the prefix of all other names. */}}
{{- define "simpul.name" -}}
{{- /* A parent chart may pass its own context, whose overrides name the parent. An alias changes .Chart.Name. */ -}}
{{- $isOwnContext := and .Files (.Files.Get "files/voter_started.py") -}}
{{- $overrides := ternary dict .Values (empty $isOwnContext) -}}
{{- $suffix := get $overrides "nameOverride" | default "simpul" -}}
{{- $derived := ternary $suffix (printf "%s-%s" .Release.Name $suffix) (eq .Release.Name $suffix) -}}
{{- $name := get $overrides "fullnameOverride" | default $derived -}}
{{- if gt (len $name) 46 -}}
{{- fail (printf "The name %s is too long for the names of its pods. Shorten the release's name, or set fullnameOverride to at most 46 characters" $name) -}}
{{- end -}}
{{- $name -}}
{{- end }}

{{/* The name of a CronJob may have 52 characters. */}}
{{- define "simpul.backupName" }}{{ printf "%s-backup" (include "simpul.name" .) | trunc 52 }}{{ end }}

{{- define "simpul.isIPv6" }}{{ if eq (toString .Values.ipFamily | lower) "ipv6" }}true{{ end }}{{ end }}

{{/* Not empty if the chart's Redis servers are a replication group, which the nodes fail over. */}}
{{- define "simpul.isGroup" }}{{ if not (or .Values.small .Values.redis.urlSecret) }}true{{ end }}{{ end }}

{{/* The number of voters, and of Redis servers. */}}
{{- define "simpul.replicas" }}{{ ternary 1 3 .Values.small }}{{ end }}

{{- define "simpul.image" -}}
{{- $repository := required "Set image.repository to the image that you have built from docker/Dockerfile" .Values.image.repository -}}
{{- $repository }}:{{ include "simpul.text" .Values.image.tag | required "Set image.tag to the tag of your image" -}}
{{- end }}

{{/* A string or an integer. Helm would print a large integer of a values file with an exponent. */}}
{{- define "simpul.text" }}{{ if kindIs "string" . }}{{ . }}{{ else }}{{ toJson . }}{{ end }}{{ end }}

{{- define "simpul.secret" }}{{ .Values.existingSecret | default (include "simpul.name" .) }}{{ end }}

{{- define "simpul.tlsSecret" }}{{ .Values.tls.existingSecret | default (printf "%s-tls" (include "simpul.name" .)) }}{{ end }}

{{/* The names by which clients reach the nodes, joined by commas. */}}
{{- define "simpul.clientHosts" -}}
{{- $name := include "simpul.name" . -}}
{{- $qualified := printf "%s.%s" $name .Release.Namespace -}}
{{- $own := list $name $qualified (printf "%s.svc" $qualified) (printf "%s.svc.%s" $qualified .Values.clusterDomain) -}}
{{- $hosts := concat $own .Values.hosts -}}
{{- if (.Values.ingress).enabled -}}
{{- range .Values.ingress.hosts -}}
{{- $host := include "simpul.ingressHost" . -}}
{{- if not (has $host $hosts) }}{{ $hosts = append $hosts $host }}{{ end -}}
{{- end -}}
{{- end -}}
{{- join "," $hosts -}}
{{- end }}

{{/* Takes an item of ingress.hosts. */}}
{{- define "simpul.ingressHost" -}}
{{- if kindIs "string" . }}{{ lower . }}{{ else }}{{ lower .host }}{{ end -}}
{{- end }}

{{- define "simpul.voterHosts" -}}
{{- range $number := until (include "simpul.replicas" . | int) -}}
{{- if $number }},{{ end }}{{ include "simpul.name" $ }}-{{ $number }}.{{ $.Release.Namespace }}.svc
{{- end -}}
{{- end }}

{{/* Not empty if an earlier release has left a certificate that names the first voter, but not the second. */}}
{{- define "simpul.wasSmall" -}}
{{- $name := include "simpul.name" . -}}
{{- $secret := lookup "v1" "Secret" .Release.Namespace (.Values.tls.existingSecret | default (printf "%s-tls" $name)) -}}
{{- $pem := dig "data" "tls.crt" "" $secret | b64dec | splitList "-----END" | first -}}
{{- $certificate := $pem | splitList "-----" | last | nospace | b64dec -}}
{{- if and (contains (printf "%s-0." $name) $certificate) (not (contains (printf "%s-1." $name) $certificate)) }}true{{ end -}}
{{- end }}

{{/* Without the namespace, a name takes one DNS query. */}}
{{- define "simpul.redisHosts" -}}
{{- range $number := until (include "simpul.replicas" . | int) -}}
{{- if $number }},{{ end }}{{ include "simpul.name" $ }}-redis-{{ $number }}
{{- end -}}
{{- end }}

{{/* Takes the value `storage`. */}}
{{- define "simpul.volumeClaim" -}}
volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      {{- with .className }}
      storageClassName: {{ quote . }}
      {{- end }}
      resources:
        requests:
          storage: {{ .size }}
{{- end }}

{{/* A Service for each pod of a StatefulSet, and a disruption budget. Takes root, name, selector and ports. */}}
{{- define "simpul.members" -}}
{{- range $number := until (include "simpul.replicas" .root | int) }}
---
# The address of a Service outlasts its pod, so no DNS cache delays a member that returns.
apiVersion: v1
kind: Service
metadata:
  name: {{ $.name }}-{{ $number }}
  {{- include "simpul.metadata" (dict "root" $.root) | nindent 2 }}
spec:
  # A member is ready only once it has found the others. And a Service without endpoints makes it look dead.
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: {{ $.name }}-{{ $number }}
  ports:
    {{- range $name, $port := $.ports }}
    - name: {{ $name }}
      port: {{ $port }}
      # A service mesh would take the port's name for its protocol.
      appProtocol: {{ ternary "https" "tls" (eq $name "http") }}
    {{- end }}
{{- end }}
{{- if not .root.Values.small }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .name }}
  {{- include "simpul.metadata" (dict "root" .root) | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{ toJson .selector }}
{{- end }}
{{- end }}
