# Under this name, redis-cli finds the password in the probe and in `kubectl exec`.
- op: add
  path: /spec/template/spec/containers/0/env
  value:
    - name: REDISCLI_AUTH
      valueFrom:
        secretKeyRef:
          name: simpul-redis
          key: password
- op: add
  path: /spec/template/spec/containers/0/args/-
  value: --requirepass
- op: add
  path: /spec/template/spec/containers/0/args/-
  value: $(REDISCLI_AUTH)
