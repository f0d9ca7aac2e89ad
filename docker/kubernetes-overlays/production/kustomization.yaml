# Three voters on different machines, with TLS, on a Redis that you provide: docs/operate/kubernetes.md#production
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../kubernetes
images:
  - name: simpul
    newName: registry.example.org/simpul
    newTag: "1"
replicas:
  - name: simpul-learners
    count: 0
# A change of settings.yaml replaces the pods.
configMapGenerator:
  - name: simpul-revision
    behavior: merge
    files:
      - production=settings.yaml
patches:
  - path: no-redis.yaml
    target: {name: redis}
  - path: settings.yaml
  - path: tls.yaml
    target: {group: apps, name: simpul|simpul-learners}
  # JSON patches keep the order of `env`, in which $(NAME) can refer only to an earlier variable.
  - path: voters.yaml
    target: {kind: StatefulSet, name: simpul}
  - path: learners.yaml
    target: {kind: Deployment, name: simpul-learners}
