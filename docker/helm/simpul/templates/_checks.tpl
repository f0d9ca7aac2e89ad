{{/* The chart passes this setting even if it is the default, so that a pinned image gets it too. */}}
{{- define "simpul.appendfsync" }}{{ get (.Values.redis.settings | default dict) "appendfsync" | default "always" | toString | lower }}{{ end }}

{{/* The names for SIMPUL_ACCEPT_RISKS, joined by commas: those of nodes.settings, and the one that appendfsync implies. */}}
{{- define "simpul.acceptedRisks" -}}
{{- $names := regexFindAll "[^,\\s'\"]+" (get (.Values.nodes.settings | default dict) "SIMPUL_ACCEPT_RISKS" | toString | lower) -1 -}}
{{- if and (not .Values.redis.urlSecret) (ne (include "simpul.appendfsync" .) "always") }}{{ $names = append $names "crash" }}{{ end -}}
{{- $names | uniq | join "," -}}
{{- end }}

{{/* Fails if the nodes would refuse the chart's Redis, or if its volumes are not ready for a replication group. */}}
{{- define "simpul.checkRedis" -}}
{{- if not .Values.redis.urlSecret }}
{{- include "simpul.checkRisk" (dict "root" . "setting" "appendonly" "safe" "yes" "risk" "crash") }}
{{- include "simpul.checkRisk" (dict "root" . "setting" "no-appendfsync-on-rewrite" "safe" "no" "risk" "crash") }}
{{- include "simpul.checkRisk" (dict "root" . "setting" "maxmemory-policy" "safe" "noeviction" "risk" "eviction") }}
{{- end }}
{{- if include "simpul.isGroup" . }}
{{- include "simpul.checkGroupValues" . }}
{{- include "simpul.checkSentinelIsStopped" . }}
{{- end }}
{{- end }}

{{/* Takes root, a setting of Redis, its safe value, and the risk of any other. */}}
{{- define "simpul.checkRisk" -}}
{{- $value := dig .setting .safe (.root.Values.redis.settings | default dict) | toString | lower }}
{{- if and (ne $value .safe) (not (has .risk (include "simpul.acceptedRisks" .root | splitList ","))) }}
{{- fail (printf "With redis.settings.%s=%s, Redis can lose acknowledged jobs, so the nodes would not become ready. Remove that value, or add `%s` to nodes.settings.SIMPUL_ACCEPT_RISKS" .setting $value .risk) }}
{{- end }}
{{- end }}

{{- define "simpul.checkGroupValues" -}}
{{- range $setting, $_ := pick (.Values.redis.settings | default dict) "replica-announce-ip" "replica-announce-port" }}
{{- fail (printf "In a replication group, each server must announce the address that the nodes use. Remove %s from redis.settings" $setting) }}
{{- end }}
{{- $durability := get (.Values.nodes.settings | default dict) "SIMPUL_DURABILITY" }}
{{- range .Values.nodes.extraEnv }}
{{- if eq .name "SIMPUL_DURABILITY" }}{{ $durability = get . "value" }}{{ end }}
{{- end }}
{{- /* Nodes ignore whitespace and quotes around the word. */}}
{{- if eq (toString $durability | trim | trimAll "'\"" | trim | lower) "primary" }}
{{- fail "SIMPUL_DURABILITY=primary waits for no replica, so the nodes would refuse to start on the chart's replication group. Remove that setting" }}
{{- end }}
{{- end }}

{{/* Without `lookup`, as in Argo CD, the servers refuse their volumes instead: files/redis-start-group.sh */}}
{{- define "simpul.checkSentinelIsStopped" -}}
{{- $name := include "simpul.name" . }}
{{- $steps := printf "First run `docker/helm/stop-in-sync %s %s`, and then upgrade with redis.failover=simpul: docs/operate/earlier-releases.md#move-the-chart-from-sentinel-to-a-group" $name (include "simpul.image" .) }}
{{- $servers := lookup "apps/v1" "StatefulSet" .Release.Namespace (printf "%s-redis" $name) }}
{{- range dig "spec" "template" "spec" "containers" list $servers }}
{{- if eq .name "sentinel" }}
{{- $isRunning := or $servers.spec.replicas (dig "status" "replicas" 0 $servers) }}
{{- if or $isRunning (not (dig "metadata" "annotations" "simpul-stopped-in-sync" "" $servers)) }}
{{- fail (printf "This release has Sentinel, which this chart replaces by a replication group. Nothing was changed. %s" $steps) }}
{{- end }}
{{- if $.Values.redis.image }}
{{- fail "The volumes of Sentinel are converted by the image of this chart. Add `--set redis.image=`, and pin it again afterwards" }}
{{- end }}
{{- end }}
{{- end }}
{{- if eq (toString .Values.redis.failover) "sentinel" }}
{{- fail (printf "redis.failover=sentinel is gone, because Sentinel can lose acknowledged jobs. For a new release, remove the value. Does the release exist? %s" $steps) }}
{{- end }}
{{- end }}
