- op: test
  path: /spec/template/spec/containers/0/env/2/name
  value: SELF_URL
- op: replace
  path: /spec/template/spec/containers/0/env/2/value
  value: https://$(POD_IP):8001
- op: test
  path: /spec/template/spec/containers/0/env/3/name
  value: SIMPUL_JOIN
- op: replace
  path: /spec/template/spec/containers/0/env/3/value
  value: https://simpul:8001
# For `simpul queue`, `lock` and `cache` in this pod.
- op: add
  path: /spec/template/spec/containers/0/env/-
  value:
    name: SIMPUL_URL
    value: $(SIMPUL_JOIN)
