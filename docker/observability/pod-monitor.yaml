# Scrapes the nodes of docker/kubernetes. It needs the Prometheus Operator, and the Secret `simpul-prometheus`:
# docs/operate/kubernetes.md#operate-it
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: simpul
spec:
  # The alerts expect job="simpul", which is the value of this label of the pods.
  jobLabel: app
  selector:
    matchLabels:
      app: simpul
  podMetricsEndpoints:
    - port: metrics
      scheme: https
      tlsConfig:
        serverName: simpul
        ca:
          secret:
            name: simpul-tls
            key: ca.crt
      # The operator gives each target a label `endpoint`, which would displace that of Simpul's metrics.
      relabelings:
        - action: labeldrop
          regex: endpoint
      authorization:
        credentials:
          name: simpul-prometheus
          key: key
