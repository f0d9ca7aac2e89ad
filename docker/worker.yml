# Workers of your own program, beside the cluster of docker-compose.yml: docs/operate/workers.md#docker-compose
services:
  worker:
    # Replace these four settings with an image that has your program and its dependencies.
    image: ${SIMPUL_IMAGE:-simpul:local}
    pull_policy: never
    working_dir: /app
    volumes:
      - ../shop.py:/app/shop.py:ro

    command: simpul worker shop --processes 4 --health 8080
    environment:
      SIMPUL_URL: http://n1:8001,http://n2:8002,http://n3:8003
      # --stop-timeout, just below stop_grace_period.
      SIMPUL_WORKER_STOP_TIMEOUT: "320"
      PYTHONUNBUFFERED: "1"
    depends_on: [n1, n2, n3]
    # This replaces the health check of Simpul's image, which looks for a node. Unlike urllib, it ignores http_proxy.
    healthcheck:
      test:
        - CMD
        - python3
        - -c
        - |
          import http.client, sys
          worker = http.client.HTTPConnection("127.0.0.1", 8080)
          worker.request("GET", "/readyz")
          response = worker.getresponse()
          print(response.read().decode())
          sys.exit(response.status != 200)
      interval: 10s
      timeout: 10s
      start_period: 5m
    # The longest job, and 30 s to acknowledge it. By default, Docker kills a container after 10 s.
    stop_grace_period: 330s
    # Reaps the processes that jobs leave behind.
    init: true
    restart: unless-stopped
