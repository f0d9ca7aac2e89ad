#!/bin/bash
# Stands in for kubectl, helm, ssh, systemctl and others, by the name of its link. Volumes and hosts are folders of $SITE,
# in which the commands of pods and hosts really run. The call with the number $FAIL_AT fails.
set -eu
call="${0##*/} $*"
echo "${call//$'\n'/ }" >> "$SITE/calls"
mapfile calls < "$SITE/calls"
if [ ${#calls[@]} = "${FAIL_AT:-}" ]; then
    echo "the connection broke" >&2
    exit 1
fi
cd "$SITE"

start_redis_if() {
    if [ "${START_REDIS:-}" = "$1" ] && [ "$(< "$SITE/replicas")" = 0 ]; then echo 3 > "$SITE/replicas"; fi
}

# The quota or the machine that $FULL names has room for a further pod only while Redis is stopped.
is_full() {
    [ "${FULL:-}" = "$1" ] && [ "$(< replicas)" != 0 ]
}

# No registry has the image $UNPULLABLE, and the last pod that was created asks for it.
lacks_image() {
    [ -n "${UNPULLABLE:-}" ] && grep " image: " created.yaml | tail -n 1 | grep -q "$UNPULLABLE"
}

run_in() {
    cd "$1"
    shift
    if [ -n "${CUT_AT:-}" ]; then "$@" | head -c "$CUT_AT"; else "$@"; fi
}

case $call in
    "kubectl get configmap"*) cat pod.yaml ;;
    "kubectl get pvc -l"*) ls volumes ;;
    "kubectl get pvc"*) ls -d "volumes/$3" ;;
    "kubectl get"*REDIS_HOSTS*) echo "$REDIS_HOSTS" ;;
    "kubectl get"*REDIS_FAILOVER*) echo "${REDIS_FAILOVER:-}" ;;
    "kubectl get"*.image*) echo registry.example.org/redis-pods:1 ;;
    "kubectl get"*.spec.replicas*) cat replicas ;;
    "kubectl get pods"*) [ "$(< replicas)" = 0 ] || echo "pod/$NAME-redis-0" ;;
    "kubectl get job"*) echo "${JOB_CONDITIONS:-SuccessCriteriaMet Complete}" ;;
    "kubectl scale statefulset/$NAME-redis"*) echo "${3#*=}" > replicas ;;
    "kubectl create job"*) echo job.batch/now ;;
    "kubectl wait"*Ready*) ! is_full machine && ! lacks_image ;;
    "kubectl events"*)
        if is_full machine; then echo "Warning FailedScheduling: Insufficient memory"; fi
        if lacks_image; then echo "Warning Failed: Error: ErrImagePull"; fi ;;
    "kubectl create -f"*)
        if is_full quota; then
            echo "pods is forbidden: exceeded quota" >&2
            exit 1
        fi
        claim=$(tee -a created.yaml | sed -n 's/.*claimName: "\(.*\)"/\1/p')
        echo --- >> created.yaml
        start_redis_if "before the swap"
        echo "pod/${claim:-$(cd volumes && mktemp -d empty-XXXXXX)}" ;;
    "helm get values"*) echo "backup: {claim: backups}" ;;
    "kubectl exec statefulset/"*"cluster export"*) printf '{\n  "cluster_id": "%s"\n}\n' "${CLUSTER_ID:-c0ffee}" ;;
    "kubectl exec"*)
        [ "$2" != -i ] || shift
        case $2 in
            pod/*) volume=${2#pod/} ;;
            statefulset/*) volume=. ;;
            *) volume=data-$2 ;;
        esac
        while [ "$1" != -- ]; do shift; done
        shift
        start_redis_if "during the swap"
        set -- "${@/ \/data/ $SITE/volumes/$volume}"
        set -- "${@/#\/data/$SITE/volumes/$volume}"
        if [ "$1" = /scripts/redis-cli ]; then set -- redis-cli -p "$REDIS_PORT" "${@:2}"; fi
        run_in "volumes/$volume" "$@" ;;
    ssh*)
        host=$SITE/hosts/${1#root@} command=${*:2}
        run_in "$host" bash -c "${command//\/var\//$host/var/}" ;;
esac
