# The same cluster for a network: on all addresses of this machine, with TLS, and with keys.
#   simpul certs --out docker/certs n1,simpul.example.org n2,simpul.example.org n3,simpul.example.org
#   openssl rand -hex 32 > docker/certs/cluster-secret
#   chmod a+r docker/certs/n*.pem docker/certs/ca.pem docker/certs/cluster-secret  # for the nodes' user; the folder is private
#   export COMPOSE_FILE=docker/docker-compose.yml:docker/network.yml
#   docker compose up -d --build
# Only if the cluster has run without this file, its nodes now report node_moved. Confirm the new addresses; the data stays:
#   for n in 1 2 3; do
#     curl -s --retry 60 --retry-delay 2 --retry-all-errors --noproxy '*' --cacert docker/certs/ca.pem https://127.0.0.1:800$n/livez
#     docker compose exec -T n$n simpul members move http://n$n:800$n https://n$n:800$n
#   done
# Wait until it is ready, and make the first key (docs/operate/secure.md#keys):
#   docker compose up -d --wait
#   docker compose exec -T n1 simpul keys create billing --allow queue:publish:orders/
# For another name than simpul.example.org, put it in the certificates and in SIMPUL_HOSTS. Git ignores docker/certs.

x-settings: &settings
  SIMPUL_ACCESS: keys
  PEERS: https://n1:8001,https://n2:8002,https://n3:8003
  SIMPUL_HOSTS: ${SIMPUL_HOSTS:-simpul.example.org}
  SIMPUL_CLUSTER_SECRET_FILE: /run/secrets/cluster-secret
  SIMPUL_TLS_CERT: /run/secrets/certificate
  SIMPUL_TLS_KEY: /run/secrets/key
  SIMPUL_TLS_NODES_CA: /run/secrets/ca

services:
  n1:
    environment:
      <<: *settings
      SELF_URL: https://n1:8001
    ports: !override ["8001:8001"]
    secrets: [cluster-secret, ca, { source: n1-certificate, target: certificate }, { source: n1-key, target: key }]
  n2:
    environment:
      <<: *settings
      SELF_URL: https://n2:8002
    ports: !override ["8002:8002"]
    secrets: [cluster-secret, ca, { source: n2-certificate, target: certificate }, { source: n2-key, target: key }]
  n3:
    environment:
      <<: *settings
      SELF_URL: https://n3:8003
    ports: !override ["8003:8003"]
    secrets: [cluster-secret, ca, { source: n3-certificate, target: certificate }, { source: n3-key, target: key }]

secrets:
  cluster-secret: { file: certs/cluster-secret }
  ca: { file: certs/ca.pem }
  n1-certificate: { file: certs/n1.pem }
  n1-key: { file: certs/n1-key.pem }
  n2-certificate: { file: certs/n2.pem }
  n2-key: { file: certs/n2-key.pem }
  n3-certificate: { file: certs/n3.pem }
  n3-key: { file: certs/n3-key.pem }
