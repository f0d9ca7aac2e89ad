# Nodes without a vote, for more load. Each pod joins the cluster as a new node, and leaves it when it is stopped.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: simpul-learners
spec:
  replicas: 2
  selector:
    matchLabels:
      app: simpul
      part: learner
  template:
    metadata:
      labels:
        app: simpul
        part: learner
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
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: SELF_URL
              value: https://$(POD_IP):8001
            - name: SIMPUL_JOIN
              value: https://simpul:8001
            - name: SIMPUL_LEAVE
              value: "1"
            # For `simpul queue`, `lock` and `cache` in this pod.
            - name: SIMPUL_URL
              value: $(SIMPUL_JOIN)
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
        - name: data
          emptyDir: {}
        - name: tmp
          emptyDir: {}
        - name: tls
          secret:
            secretName: simpul-tls
