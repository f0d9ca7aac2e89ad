# A patch for docker/kubernetes/worker.yaml, which is applied separately: docs/operate/kubernetes.md#workers-and-other-clients
spec:
  template:
    spec:
      containers:
        - name: worker
          env:
            - name: SIMPUL_URL
              value: https://simpul:8001
            # This replaces the CA file for all TLS connections of the program. If yours calls other services, delete
            # the variable, and write Simpul(tls="/etc/simpul/ca.crt").
            - name: SSL_CERT_FILE
              value: /etc/simpul/ca.crt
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
