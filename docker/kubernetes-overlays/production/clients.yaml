apiVersion: v1
kind: ConfigMap
metadata:
  name: simpul-clients
data:
  SIMPUL_URL: https://simpul:8001
  # This also applies to a program's other HTTPS connections: docs/operate/kubernetes.md#workers-and-other-clients
  SSL_CERT_FILE: /etc/simpul/ca.crt
