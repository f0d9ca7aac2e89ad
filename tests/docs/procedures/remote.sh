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

run_in() {
    cd "$1"
    shift
    if [ -n "${CUT_AT:-}" ]; then "$@" | head -c "$CUT_AT"; else "$@"; fi
}

case $call in
    "kubectl get configmap"*) cat pod.yaml ;;
    "kubectl get pvc -l"*) ls volumes ;;
    "kubectl get pvc"*) ls -d "volumes/$3" ;;
    "kubectl get job"*) echo "${JOB_CONDITIONS:-SuccessCriteriaMet Complete}" ;;
    "kubectl create job"*) echo job.batch/now ;;
    "kubectl create -f"*) sed -n 's|.*claimName: "\(.*\)"|pod/\1|p' ;;
    "helm get values"*) echo "backup: {claim: backups}" ;;
    "kubectl exec"*)
        [ "$2" != -i ] || shift
        case $2 in
            pod/*) volume=${2#pod/} ;;
            statefulset/*) volume=. ;;
            *) volume=data-$2 ;;
        esac
        while [ "$1" != -- ]; do shift; done
        shift
        set -- "${@/ \/data/ $SITE/volumes/$volume}"
        set -- "${@/#\/data/$SITE/volumes/$volume}"
        if [ "$1" = /scripts/redis-cli ]; then set -- redis-cli -p "$REDIS_PORT" "${@:2}"; fi
        run_in "volumes/$volume" "$@" ;;
    ssh*)
        host=$SITE/hosts/${1#root@} command=${*:2}
        run_in "$host" bash -c "${command//\/var\//$host/var/}" ;;
esac
