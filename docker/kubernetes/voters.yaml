# Three nodes with a vote. Each keeps its name, its address and its volume.
apiVersion: v1
kind: Service
metadata:
  name: simpul-voters
spec:
  clusterIP: None
  # A voter is ready only once it has found the others.
  publishNotReadyAddresses: true
  selector:
    app: simpul
    part: voter
  ports:
    - name: http
      port: 8001
    - name: nodes
      port: 18001
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: simpul-voters
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: simpul
      part: voter
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: simpul
spec:
  replicas: 3
  serviceName: simpul-voters
  # If they started in order, the first would never become ready: that needs two running.
  podManagementPolicy: Parallel
  # A voter returns at a new address, and rejoins only when the DNS caches of the others have expired: after 30 s with CoreDNS.
  minReadySeconds: 40
  selector:
    matchLabels:
      app: simpul
      part: voter
  template:
    metadata:
      labels:
        app: simpul
        part: voter
    spec:
      # Otherwise Kubernetes adds variables that begin with SIMPUL_.
      enableServiceLinks: false
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        fsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: simpul
              part: voter
      containers:
        - name: node
          image: simpul:local
          envFrom:
            - configMapRef:
                name: simpul
            - secretRef:
                name: simpul
          env:
            - name: NODE_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: SELF_URL
              value: https://$(NODE_ID).simpul-voters.$(NAMESPACE).svc:8001
            - name: PEERS
              value: >-
                https://simpul-0.simpul-voters.$(NAMESPACE).svc:8001,https://simpul-1.simpul-voters.$(NAMESPACE).svc:8001,https://simpul-2.simpul-voters.$(NAMESPACE).svc:8001
            # For `simpul queue`, `lock` and `cache` in this pod.
            - name: SIMPUL_URL
              value: $(SELF_URL)
          ports:
            - name: http
              containerPort: 8001
            - name: nodes
              containerPort: 18001
            - name: metrics
              containerPort: 9001
          readinessProbe:
            httpGet:
              path: /readyz
              port: http
              scheme: HTTPS
            # The same wait, because Kubernetes may ignore minReadySeconds in a rollout with the policy Parallel.
            initialDelaySeconds: 40
            periodSeconds: 2
            timeoutSeconds: 2
          livenessProbe:
            httpGet:
              path: /livez
              port: http
              scheme: HTTPS
            # Time for a start on a busy machine. A startup probe here would conflict with one that an overlay adds,
            # because Kubernetes refuses a merged probe with two handlers.
            initialDelaySeconds: 120
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          lifecycle:
            # New requests keep arriving until all machines know that this pod is terminating.
            preStop:
              exec:
                command: [sleep, "5"]
          resources:
            requests:
              cpu: 250m
              memory: 256Mi
            limits:
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /data
            - name: tmp
              mountPath: /tmp
            - name: tls
              mountPath: /tls
              readOnly: true
      volumes:
        - name: tmp
          emptyDir: {}
        - name: tls
          secret:
            secretName: simpul-tls
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 1Gi
