# BASE needs Python 3.11 or later with venv, as `python3`; both stages use it, so that the environment built in the
# first one runs in the second.
# The release of Debian decides the version of Redis, and an older Redis cannot read the files of a newer one.
ARG BASE=python:3.11-slim-trixie

FROM ${BASE} AS build
WORKDIR /src
ENV PIP_NO_CACHE_DIR=1 PIP_DISABLE_PIP_VERSION_CHECK=1
# Dependencies change less often than sources: their layer is kept between builds.
COPY constraints.txt pyproject.toml README.md ./
RUN python3 -m venv /opt/simpul \
    && /opt/simpul/bin/python -c 'import tomllib; \
print(*tomllib.load(open("pyproject.toml", "rb"))["project"]["dependencies"], sep="\n")' > /tmp/needed.txt
RUN /opt/simpul/bin/pip install --quiet -r /tmp/needed.txt -c constraints.txt
COPY CHANGELOG.md ./
COPY client ./client
COPY docs ./docs
COPY lua ./lua
COPY service ./service
# PIP_CONSTRAINT, unlike -c, also holds for the build backend that pip fetches by itself.
RUN PIP_CONSTRAINT=/src/constraints.txt /opt/simpul/bin/pip install --quiet --no-deps . \
    && /opt/simpul/bin/python -m compileall -q /opt/simpul/lib

FROM ${BASE}
# For the Redis pods of the Helm chart, whose start script needs Python beside Redis. Nodes do not use it, so a build
# without apt only warns. REDIS_PACKAGE can be valkey-server, if the distribution of BASE has it.
ARG REDIS_PACKAGE=redis-server
RUN command -v "$REDIS_PACKAGE" \
    || (apt-get update -qq && apt-get install -qq -y --no-install-recommends "$REDIS_PACKAGE" && rm -rf /var/lib/apt/lists/*) \
    || echo "WARNING: $REDIS_PACKAGE is not installed, so this image cannot run the Redis pods of the Helm chart" >&2
RUN useradd --system --uid 10001 --home-dir /data --shell /usr/sbin/nologin simpul \
    && install -d -o simpul -g simpul -m 700 /data /secret
COPY --from=build /opt/simpul /opt/simpul
COPY --chown=simpul docker/healthcheck.py /opt/simpul/
# The official Python images have no bytecode for the standard library, and a container cannot save any. This writes it
# for the modules that the health check and a node import.
RUN /opt/simpul/bin/python -I -c 'import socket, ssl, simpul_server.node'
ENV PATH=/opt/simpul/bin:$PATH PYTHONDONTWRITEBYTECODE=1 \
    SIMPUL_HOST=0.0.0.0 SIMPUL_DATA=/data HTTP_PORT=8001 METRICS_PORT=9001
# A number, because Kubernetes cannot check `runAsNonRoot` against a name.
USER 10001
WORKDIR /data
VOLUME /data
# 18001 is for the other nodes.
EXPOSE 8001 9001 18001
# The start period ends with the first success, so only a node that never becomes ready uses all of it.
HEALTHCHECK --interval=5s --timeout=10s --start-period=5m --retries=3 \
    CMD ["python3", "-I", "-S", "/opt/simpul/healthcheck.py"]
CMD ["simpul", "node"]
