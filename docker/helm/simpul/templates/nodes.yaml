{{- $name := include "simpul.name" . }}
{{- $voters := dict "app" $name "part" "voter" }}
{{- $installed := lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- if and $installed (ne (dig "metadata" "annotations" "simpul-small" "" $installed) (toString .Values.small)) }}
{{- fail (printf "The StatefulSet %s exists, with another value of `small` or from the kustomize files. Its voters cannot be changed: install a release with another name" $name) }}
{{- end }}
{{- $redis := ternary "chart" "own" (empty .Values.redis.urlSecret) }}
{{- $installedRedis := dig "metadata" "annotations" "simpul-redis" $redis $installed }}
{{- if and (eq $installedRedis "chart") (eq $redis "own") }}
{{- fail "This release keeps its jobs in the chart's Redis, which setting redis.urlSecret would remove. To move them, follow docs/operate/kubernetes.md#leave-the-charts-redis" }}
{{- else if and (eq $installedRedis "own") (eq $redis "chart") }}
{{- fail "This release keeps its jobs in a Redis of your own, and the chart's Redis would start without them. Set redis.urlSecret again, or keep the release's values with --reset-then-reuse-values" }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
  labels: {{- include "simpul.labels" . | nindent 4 }}
data: {{- include "simpul.nodeSettings" . | nindent 2 }}
---
# For clients. Every node serves the whole API.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- include "simpul.labels" . | nindent 4 }}
spec:
  selector:
    app: {{ $name }}
  ports:
    - name: http
      port: 8001
{{- include "simpul.members" (dict "root" . "name" $name "selector" $voters "ports" (dict "http" 8001 "nodes" 18001)) }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{- include "simpul.labels" . | nindent 4 }}
  annotations:
    simpul-small: {{ quote .Values.small }}
    simpul-redis: {{ $redis }}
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
  labels: {{- include "simpul.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.nodes.learners }}
  selector:
    matchLabels:
      app: {{ $name }}
      part: learner
  template: {{- include "simpul.nodePod" (dict "root" . "part" "learner") | nindent 4 }}
