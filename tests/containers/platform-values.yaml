# What a platform team would set. test_chart_platforms.py renders it.
existingSecret: own
tls: {existingSecret: own-tls}
commonLabels: {team: payments}
commonAnnotations: {owner: "a: b"}
podLabels: {sidecar.istio.io/inject: true}
podAnnotations: {revision: 20310501}
priorityClassName: critical
serviceAccount: {create: true}
fixedUser: false
ipFamily: IPv6
affinity:
  podAntiAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      - {topologyKey: rack, labelSelector: {matchLabels: {app: batch}}}
service: {type: LoadBalancer, annotations: {internal: true}}
ingress:
  enabled: true
  className: nginx
  hosts: [One.example.org, {host: two.example.org, paths: [{path: /queue}]}]
  tls: [{secretName: public, hosts: [one.example.org]}]
nodes:
  extraEnv:
    - {name: TOKEN, valueFrom: {secretKeyRef: {name: tracing, key: token}}}
    - {name: NUMBER, value: 0}
  extraEnvFrom: [{secretRef: {name: tracing}}]
backup: {claim: backups}
monitoring: {podMonitor: true, alerts: true}
