apiVersion: v2
name: simpul
description: Locks, job queues and caches on three nodes, with a replicated Redis
type: application
version: "0.19.0"
appVersion: "0.19.0"
kubeVersion: ">=1.30.0-0"
