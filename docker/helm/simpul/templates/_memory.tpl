{{/* Takes amount, such as 1.5Gi or 2e9, and units: the factor of each suffix. */}}
{{- define "simpul.bytes" -}}
{{- $amount := include "simpul.text" .amount -}}
{{- $suffix := regexFind "[A-Za-z]+$" $amount -}}
{{- mulf (trimSuffix $suffix $amount) (get .units $suffix | default 0) | int64 -}}
{{- end }}

{{/* Empty if Redis fits into its memory limit, or has none. */}}
{{- define "simpul.memoryWarning" -}}
{{- $limit := ((.Values.redis.resources).limits).memory -}}
{{- $maxmemory := .Values.redis.maxmemory -}}
{{- if and $limit $maxmemory (not .Values.redis.urlSecret) -}}
{{- $redisUnits := dict "" 1 "k" 1e3 "m" 1e6 "g" 1e9 "kb" 1024 "mb" 1048576 "gb" 1073741824 -}}
{{- $kubernetesUnits := dict "" 1 "m" 1e-3 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 -}}
{{- $maxBytes := include "simpul.bytes" (dict "amount" (lower $maxmemory) "units" $redisUnits) | int64 -}}
{{- $limitBytes := include "simpul.bytes" (dict "amount" $limit "units" $kubernetesUnits) | int64 -}}
{{- if and $limitBytes (or (eq $maxBytes 0) (gt (mul 2 $maxBytes) $limitBytes)) -}}
WARNING: redis.maxmemory={{ $maxmemory }} lets Redis use more than half of redis.resources.limits.memory={{ include "simpul.text" $limit }}.
Redis forks to save its data, so Kubernetes may kill it before it refuses writes. Set maxmemory to at most half the limit.
{{- end -}}
{{- end -}}
{{- end }}
