# The overlay `production` with a storage class, a pull secret and tolerations: docs/operate/kubernetes.md#your-own-overlay
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../production
patches:
  - target: {kind: StatefulSet, name: simpul}
    patch: |
      - op: add
        path: /spec/volumeClaimTemplates/0/spec/storageClassName
        value: fast-ssd
  - target: {group: apps, name: simpul|simpul-learners}
    patch: |
      - op: add
        path: /spec/template/spec/imagePullSecrets
        value: [{name: registry-login}]
      - op: add
        path: /spec/template/spec/tolerations
        value: [{key: dedicated, value: simpul, effect: NoSchedule}]
