# What all nodes have in common. The secret values are in the Secret `simpul`, which docs/operate/kubernetes.md makes.
apiVersion: v1
kind: ConfigMap
metadata:
  name: simpul
data:
  SIMPUL_HOST: 0.0.0.0
  HTTP_PORT: "8001"
  METRICS_PORT: "9001"
  # The node's folder is in the volume /data, which belongs to root.
  SIMPUL_DATA: /data/simpul
  # The files of the Secret `simpul-tls`.
  SIMPUL_TLS_CERT: /tls/tls.crt
  SIMPUL_TLS_KEY: /tls/tls.key
  SIMPUL_TLS_NODES_CA: /tls/ca.crt
  # Names by which clients in the same namespace and in others reach the service.
  SIMPUL_HOSTS: simpul,simpul.default,simpul.default.svc,simpul.default.svc.cluster.local
---
# For clients. Every node serves the whole API.
apiVersion: v1
kind: Service
metadata:
  name: simpul
spec:
  selector:
    app: simpul
  ports:
    - name: http
      port: 8001
---
# Port 18001 is for nodes, port 9001 for Prometheus.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: simpul
spec:
  podSelector:
    matchLabels:
      app: simpul
  policyTypes: [Ingress]
  ingress:
    - ports:
        - port: 8001
        - port: 9001
    - from:
        - podSelector:
            matchLabels:
              app: simpul
      ports:
        - port: 18001
