{{/* Fails if redis.failover does not fit the other values, or the running release. Takes root, and voters: their StatefulSet. */}}
{{- define "simpul.checkFailover" -}}
{{- $values := .root.Values }}
{{- $isGroup := include "simpul.isGroup" .root }}
{{- if $isGroup }}
{{- if $values.small }}
{{- fail "redis.failover=simpul needs three Redis servers, and small=true has one. Remove one of the two values" }}
{{- end }}
{{- if $values.redis.urlSecret }}
{{- fail "redis.failover=simpul is for the chart's Redis. Remove it: with redis.urlSecret, the URL says how Redis fails over" }}
{{- end }}
{{- range $setting, $_ := pick ($values.redis.settings | default dict) "replica-announce-ip" "replica-announce-port" }}
{{- fail (printf "In a replication group, each server must announce the address that the nodes use. Remove %s from redis.settings" $setting) }}
{{- end }}
{{- $durability := get ($values.nodes.settings | default dict) "SIMPUL_DURABILITY" }}
{{- range $values.nodes.extraEnv }}
{{- if eq .name "SIMPUL_DURABILITY" }}{{ $durability = get . "value" }}{{ end }}
{{- end }}
{{- /* Nodes ignore whitespace and quotes around the word. */}}
{{- if eq (toString $durability | trim | trimAll "'\"" | trim | lower) "primary" }}
{{- fail "SIMPUL_DURABILITY=primary waits for no replica, so the nodes would refuse to start with redis.failover=simpul. Remove one of the two values" }}
{{- end }}
{{- end }}

{{- $wanted := ternary "sentinel" "simpul" (empty $isGroup) }}
{{- $installed := dig "metadata" "annotations" "simpul-failover" "sentinel" .voters }}
{{- if and .voters (ne $installed $wanted) }}
{{- /* A rollout of Redis would never end, because a server of one kind is not ready beside those of the other. */}}
{{- $name := include "simpul.name" .root }}
{{- $namespace := .root.Release.Namespace }}
{{- $learners := lookup "apps/v1" "Deployment" $namespace (printf "%s-learners" $name) }}
{{- $servers := lookup "apps/v1" "StatefulSet" $namespace (printf "%s-redis" $name) }}
{{- range list .voters $learners $servers }}
{{- if or (dig "spec" "replicas" 0 .) (dig "status" "replicas" 0 .) }}
{{- fail (printf "This release has redis.failover=%s, and %s is running. Keep that value, as with --reset-then-reuse-values. To change it, stop the nodes and Redis with docker/helm/stop-in-sync: docs/operate/kubernetes.md#move-to-a-group-and-back" $installed .metadata.name) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
