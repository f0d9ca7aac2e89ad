# The temporary pod of with-volume and restore-redis, which read this file.
pod=

# Usage: start_pod NAME CLAIM. With - as CLAIM, the pod gets an empty folder.
start_pod() {
    if [ "$2" = - ]; then
        edit='s/persistentVolumeClaim:/emptyDir: {}/; /@CLAIM@/d'
    else
        kubectl get pvc "$2" > /dev/null
        edit="s/@CLAIM@/$2/"
    fi
    manifest=$(kubectl get configmap "$1-volume-pod" -o 'jsonpath={.data.pod}')
    pod=$(printf '%s\n' "$manifest" | sed "$edit" | kubectl create -f - -o name)
    if ! kubectl wait "$pod" --for=condition=Ready --timeout=5m > /dev/null; then
        kubectl events --for "$pod" >&2
        exit 1
    fi
}

in_pod() {
    kubectl exec -i "$pod" -c volume -- "$@"
}

delete_pod() {
    if [ -n "$pod" ]; then
        kubectl delete "$pod" > /dev/null
        pod=
    fi
}

trap delete_pod EXIT
trap 'exit 130' HUP INT TERM
