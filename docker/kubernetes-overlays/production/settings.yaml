apiVersion: v1
kind: ConfigMap
metadata:
  name: simpul
data:
  SIMPUL_TLS_BY_PROXY: "0"
  SIMPUL_TLS_CERT: /tls/tls.crt
  SIMPUL_TLS_KEY: /tls/tls.key
  SIMPUL_TLS_NODES_CA: /tls/ca.crt
