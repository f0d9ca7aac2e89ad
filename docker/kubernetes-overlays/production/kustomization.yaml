# Three voters on different machines, on a Redis that you provide: docs/operate/kubernetes.md#kustomize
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
patches:
  - path: voters.yaml
    target: {kind: StatefulSet, name: simpul}
