# Grafana's data source and dashboard provider. This file is mounted into both provisioning folders.
apiVersion: 1
datasources:
  - name: Prometheus
    type: prometheus
    url: http://prometheus:9090
    isDefault: true
providers:
  - name: simpul
    type: file
    options:
      path: /simpul
