# More instances of the same application, without a vote. Scale them freely: kubectl scale deployment shop-workers --replicas=10
# They share the configuration, the secret and the Service of application.yaml. Like that file, this one was never applied to a cluster.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop-workers
spec:
  replicas: 2
  selector:
    matchLabels:
      app: shop
      coordination: worker
  template:
    metadata:
      labels:
        app: shop
        coordination: worker
    spec:
      terminationGracePeriodSeconds: 180
      containers:
        - name: shop
          image: shop:latest
          env:
            - name: COORDINATION_PEERS_ROLE
              value: worker
            - name: COORDINATION_NODE_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: COORDINATION_PEERS_SECRET
              valueFrom:
                secretKeyRef:
                  name: shop-coordination
                  key: secret
            - name: SPRING_CONFIG_ADDITIONAL_LOCATION
              value: file:/etc/shop/
            - name: JAVA_TOOL_OPTIONS
              value: -Dsun.net.inetaddr.ttl=5
          ports:
            - name: http
              containerPort: 8080
          startupProbe:
            httpGet:
              path: /actuator/health/liveness
              port: http
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /actuator/health/liveness
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
          readinessProbe:
            httpGet:
              path: /actuator/health/readiness
              port: http
            periodSeconds: 2
            timeoutSeconds: 2
          lifecycle:
            preStop:
              sleep:
                seconds: 10
          resources:
            requests:
              cpu: 500m
              memory: 512Mi
            limits:
              memory: 1Gi
          volumeMounts:
            - name: configuration
              mountPath: /etc/shop
      volumes:
        - name: configuration
          configMap:
            name: shop
