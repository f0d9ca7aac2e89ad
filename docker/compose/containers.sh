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

# Usage: run OPTION... IMAGE COMMAND... Runs the command in a temporary container without a network.
run() {
    docker run --rm --no-healthcheck --network none "$@"
}

# Usage: in_volume SERVICE SCRIPT. Runs a shell script in the folder with the data of that Redis server.
in_volume() {
    container=$(container_of "$1") &&
        run --volumes-from "$container" --entrypoint sh "$redis_image" -ec "cd $data; $2"
}

# Usage: running_container SERVICE... Prints the id of the first whose container runs.
running_container() {
    for candidate; do
        if id=$(container_of "$candidate" 2> /dev/null) && [ "$(inspect "$id" '{{.State.Status}}')" = running ]; then
            echo "$id"
            return
        fi
    done
    echo "None of these containers is running: $*" >&2
    return 1
}

# Usage: simpul_in_node ARGUMENT...
simpul_in_node() {
    running_node=$(running_container n1 n2 n3) && docker exec "$running_node" simpul "$@"
}

redis=$(container_of redis)
redis_image=$(inspect "$redis" '{{.Image}}')
node=$(container_of n1 n2 n3)
simpul_image=$(inspect "$node" '{{.Image}}')

# The services of Redis, and the folder of their data. With replicas.yml, they are a replication group.
is_group= servers=redis data=/data
case $(inspect "$redis" '{{join .Args " "}}') in
    *start-in-group*) is_group=yes servers="redis redis2 redis3" data=/data/group ;;
esac
