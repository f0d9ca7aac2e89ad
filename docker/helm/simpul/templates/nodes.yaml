{{- $name := include "simpul.name" . }}
{{- $voters := dict "app" $name "part" "voter" }}
{{- $installed := lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- if and $installed (ne (dig "metadata" "annotations" "simpul-small" "" $installed) (toString .Values.small)) }}
{{- fail (printf "The StatefulSet %s exists, with another value of `small` or from the kustomize files. Its voters cannot be changed: install a release with another name, and restore a backup into it: docs/operate/kubernetes-backup.md#restore-into-a-new-release" $name) }}
{{- end }}
{{- /* Only then are claims read, because Helm fails if its account may not do that. */}}
{{- if and (not $installed) (not .Values.small) (include "simpul.wasSmall" .) }}
{{- $claims := list }}
{{- range $number := until 3 }}
{{- $claim := lookup "v1" "PersistentVolumeClaim" $.Release.Namespace (printf "data-%s-%d" $name $number) }}
{{- if $claim }}{{ $claims = append $claims $number }}{{ end }}
{{- end }}
{{- if deepEqual $claims (list 0) }}
{{- fail (printf "Only the first voter has a volume, data-%s-0, as after a release with small=true. Three voters cannot start from it. Install with small=true, and download a backup. To grow, restore it into a new release: docs/operate/kubernetes-backup.md#restore-into-a-new-release" $name) }}
{{- end }}
{{- end }}
{{- $redis := ternary "chart" "own" (empty .Values.redis.urlSecret) }}
{{- $installedRedis := dig "metadata" "annotations" "simpul-redis" $redis $installed }}
{{- if and (eq $installedRedis "chart") (eq $redis "own") }}
{{- fail "This release keeps its jobs in the chart's Redis, which setting redis.urlSecret would remove. To move them, follow docs/operate/kubernetes.md#leave-the-charts-redis" }}
{{- else if and (eq $installedRedis "own") (eq $redis "chart") }}
{{- fail "This release keeps its jobs in a Redis of your own, and the chart's Redis would start without them. Set redis.urlSecret again, or keep the release's values with --reset-then-reuse-values" }}
{{- end }}
{{- include "simpul.checkRedis" . }}
{{- $annotations := dict "simpul-small" .Values.small "simpul-redis" $redis }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  {{- include "simpul.metadata" (dict "root" .) | nindent 2 }}
data: {{- include "simpul.nodeSettings" . | nindent 2 }}
{{- if (.Values.serviceAccount).create }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "simpul.serviceAccount" . | quote }}
  {{- include "simpul.metadata" (dict "root" . "annotations" .Values.serviceAccount.annotations) | nindent 2 }}
{{- end }}
{{- include "simpul.members" (dict "root" . "name" $name "selector" $voters "ports" (dict "http" 8001 "nodes" 18001)) }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  {{- include "simpul.metadata" (dict "root" . "annotations" $annotations) | nindent 2 }}
spec:
  replicas: {{ include "simpul.replicas" . }}
  # No such Service exists, because each pod has its own. Kubernetes before 1.33 requires the field.
  serviceName: {{ $name }}-voters
  # If they started in order, the first would never become ready: that needs two running.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{ toJson $voters }}
  template: {{- include "simpul.nodePod" (dict "root" . "part" "voter") | nindent 4 }}
  {{- include "simpul.volumeClaim" .Values.nodes.storage | nindent 2 }}
---
# Each pod joins the cluster as a new node, and leaves it when it is stopped.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}-learners
  {{- include "simpul.metadata" (dict "root" .) | nindent 2 }}
spec:
  replicas: {{ .Values.nodes.learners }}
  selector:
    matchLabels:
      app: {{ $name }}
      part: learner
  template: {{- include "simpul.nodePod" (dict "root" . "part" "learner") | nindent 4 }}
