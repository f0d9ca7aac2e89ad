- op: test
  path: /spec/template/spec/containers/0/env/2/name
  value: SELF_URL
- op: replace
  path: /spec/template/spec/containers/0/env/2/value
  value: https://$(NODE_ID).simpul-voters.$(NAMESPACE).svc:8001
- op: test
  path: /spec/template/spec/containers/0/env/3/name
  value: PEERS
- op: replace
  path: /spec/template/spec/containers/0/env/3/value
  value: https://simpul-0.simpul-voters.$(NAMESPACE).svc:8001,https://simpul-1.simpul-voters.$(NAMESPACE).svc:8001,https://simpul-2.simpul-voters.$(NAMESPACE).svc:8001
# A voter stays Pending rather than share a machine, whose loss would take the majority.
- op: add
  path: /spec/template/spec/affinity
  value:
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels:
              app: simpul
              part: voter
# Different zones are preferred.
- op: replace
  path: /spec/template/spec/topologySpreadConstraints/0/topologyKey
  value: topology.kubernetes.io/zone
# For `simpul queue`, `lock` and `cache` in this pod.
- op: add
  path: /spec/template/spec/containers/0/env/-
  value:
    name: SIMPUL_URL
    value: $(SELF_URL)
