# Workers of your own program. Replace the image and the module; docs/operate/kubernetes.md#workers-and-other-clients makes the Secret.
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
              value: https://simpul:8001
            # This replaces the CA file for all TLS connections of the program. If yours calls other services, delete
            # the variable, and write Simpul(tls="/etc/simpul/ca.crt").
            - name: SSL_CERT_FILE
              value: /etc/simpul/ca.crt
            - name: SIMPUL_KEY
              valueFrom:
                secretKeyRef:
                  name: shop-worker
                  key: key
            # --stop-timeout, just below the grace period.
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
          volumeMounts:
            - name: simpul-ca
              mountPath: /etc/simpul
              readOnly: true
      volumes:
        # Only the CA's certificate, and not the nodes' private key.
        - name: simpul-ca
          secret:
            secretName: simpul-tls
            items:
              - key: ca.crt
                path: ca.crt
