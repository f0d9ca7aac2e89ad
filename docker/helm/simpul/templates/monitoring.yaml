{{- $name := include "simpul.name" . }}
{{- $release := printf "%s/%s" .Release.Namespace .Release.Name }}
{{- if or .Values.nameOverride .Values.fullnameOverride }}
{{- /* One release can then have several clusters. */}}
{{- $release = printf "%s/%s" .Release.Namespace $name }}
{{- end }}
{{- $metadata := include "simpul.metadata" (dict "root" . "labels" .Values.monitoring.labels) }}
{{- if .Values.monitoring.podMonitor }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $name }}
  {{- $metadata | nindent 2 }}
spec:
  # The alerts and the dashboard expect job="simpul", which is the value of this label of the pods.
  jobLabel: app.kubernetes.io/name
  selector:
    matchLabels:
      app: {{ $name }}
  podMetricsEndpoints:
    - port: metrics
      scheme: https
      tlsConfig:
        serverName: {{ $name }}
        ca:
          secret:
            name: {{ include "simpul.tlsSecret" . }}
            key: ca.crt
      relabelings:
        # The operator gives each target a label `endpoint`, which would displace that of Simpul's metrics.
        - action: labeldrop
          regex: endpoint
        - action: replace
          targetLabel: simpul_release
          replacement: {{ $release }}
      authorization:
        credentials:
          name: {{ .Values.monitoring.keySecret | default (printf "%s-prometheus" $name) }}
          key: key
{{- end }}
{{- if .Values.monitoring.alerts }}
{{- if not .Values.monitoring.podMonitor }}
{{- fail "The alerts select a label that the chart's PodMonitor adds. Set monitoring.podMonitor=true too" }}
{{- end }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  {{- $metadata | nindent 2 }}
spec: {{- .Files.Get "files/alerts.yaml" | replace "RELEASE" $release | nindent 2 }}
{{- if (.Values.backup).claim }}
{{- $cronJob := printf "{namespace=%q,cronjob=%q}" .Release.Namespace (include "simpul.backupName" .) }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}-backup
  {{- $metadata | nindent 2 }}
spec:
  groups:
    - name: simpul-backup
      rules:
        # The last run has ended without success, or the next one is overdue, or none is known to be planned.
        - alert: SimpulBackupFailed
          expr: |
            (
              max(kube_cronjob_status_last_schedule_time{{ $cronJob }})
                > (max(kube_cronjob_status_last_successful_time{{ $cronJob }}) or vector(0))
              unless max(kube_cronjob_status_active{{ $cronJob }}) > 0
            )
            or time() - max(kube_cronjob_next_schedule_time{{ $cronJob }}) > 7200
            or absent(max(kube_cronjob_next_schedule_time{{ $cronJob }}))
          for: 10m
          labels:
            simpul_release: {{ $release }}
            severity: ticket
          annotations:
            summary: The last backup of {{ $release }} failed or did not start, or kube-state-metrics does not report it
            page: docs/operate/runbook.md#simpulbackupfailed
{{- end }}
{{- end }}
