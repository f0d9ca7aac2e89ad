apiVersion: v2
name: simpul
description: Locks, job queues and caches on three nodes, with a replicated Redis
type: application
version: "0.20.0"
appVersion: "0.20.0"
kubeVersion: ">=1.30.0-0"
