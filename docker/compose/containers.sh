# Finds the containers of the Compose cluster, for the scripts beside this file. They take images, settings and volumes
# from these containers, because the operator's shell may lack the variables and files with which the cluster was started.
program=simpul_server.cli.host.pod_backups
project=$(docker compose -f "$(dirname "$0")/../docker-compose.yml" config | sed -n 's/^name: //p')

# Usage: container_of SERVICE... Prints the id of the first that has a container, which may be stopped.
container_of() {
    label=label=com.docker.compose
    for service; do
        id=$(docker ps -aq -f "$label.project=$project" -f "$label.service=$service" -f "$label.oneoff=False") || return
        if [ -n "$id" ]; then
            echo "$id"
            return
        fi
    done
    echo "The Compose project '$project' has no container $1. Run 'docker compose up -d', or set COMPOSE_PROJECT_NAME." >&2
    return 1
}

# Usage: inspect CONTAINER TEMPLATE
inspect() {
    docker inspect --format "$2" "$1"
}

redis=$(container_of redis)
node=$(container_of n1 n2 n3)
simpul_image=$(inspect "$node" '{{.Image}}')
