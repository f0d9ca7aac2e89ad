# Workers of your own program. Replace the image and the module; docs/operate/workers.md makes the Secret.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop-worker
spec:
  # Remove this line if an autoscaler sets the number.
  replicas: 2
  selector:
    matchLabels:
      app: shop-worker
  template:
    metadata:
      labels:
        app: shop-worker
    spec:
      # Otherwise Kubernetes adds variables that begin with SIMPUL_.
      enableServiceLinks: false
      automountServiceAccountToken: false
      # The longest job, and 30 s to acknowledge it.
      terminationGracePeriodSeconds: 330
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: worker
          image: registry.example.org/shop:1
          command: [simpul, worker, shop, --processes, "4", --health, "0.0.0.0:8080"]
          env:
            - name: SIMPUL_URL
              value: http://simpul:8001
            - name: SIMPUL_KEY
              valueFrom:
                secretKeyRef:
                  name: shop-worker
                  key: key
            # --stop-timeout, just below the grace period. Workers before 0.12.0 ignore the variable, but refuse the flag.
            - name: SIMPUL_WORKER_STOP_TIMEOUT
              value: "320"
          ports:
            - name: health
              containerPort: 8080
          # The port opens once the module is imported.
          startupProbe:
            httpGet:
              path: /livez
              port: health
            periodSeconds: 2
            failureThreshold: 60
          readinessProbe:
            httpGet:
              path: /readyz
              port: health
            periodSeconds: 5
            timeoutSeconds: 2
          livenessProbe:
            httpGet:
              path: /livez
              port: health
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          resources:
            requests:
              cpu: "1"
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
