# Three voters and one Redis, which has a password and accepts only nodes: docs/operate/kubernetes.md#a-trial
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../kubernetes
  - redis-network-policy.yaml
images:
  - name: simpul
    newName: registry.example.org/simpul
    newTag: "1"
replicas:
  - name: simpul-learners
    count: 0
patches:
  - path: redis-password.yaml
    target: {kind: StatefulSet, name: redis}
