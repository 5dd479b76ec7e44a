# Three voters as a StatefulSet. Replace "shop" and the image. Each build checks the fields, but the file was never applied to a cluster.
# Create the secret once: kubectl create secret generic shop-coordination --from-literal=secret="$(openssl rand -base64 32)"
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop
data:
  application.yml: |
    spring:
      application:
        name: shop
    management:
      endpoints:
        web:
          exposure:
            include: health, prometheus, coordination
      endpoint:
        health:
          # The runbook reads these details. Like the endpoints above, they are for operators only.
          show-details: always
    coordination:
      peers:
        members:
          shop-0: ws://shop-0.shop-peers:8090
          shop-1: ws://shop-1.shop-peers:8090
          shop-2: ws://shop-2.shop-peers:8090
---
# Gives each voter a stable DNS name.
apiVersion: v1
kind: Service
metadata:
  name: shop-peers
spec:
  clusterIP: None
  # A voter becomes ready only after the others have linked with it, so its name must resolve before that.
  publishNotReadyAddresses: true
  selector:
    app: shop
    coordination: voter
  ports:
    - name: peers
      port: 8090
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector:
    app: shop
  ports:
    - name: http
      port: 80
      targetPort: http
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shop
spec:
  # Must match the member list. To scale out, add workers: see workers.yaml.
  replicas: 3
  serviceName: shop-peers
  # Start all pods together after an outage, because a majority is needed. Updates still replace one pod at a time.
  podManagementPolicy: Parallel
  # A restarted pod has a new address, and the cluster DNS may return the old one for 30 s. Wait until the others have linked with it.
  minReadySeconds: 45
  selector:
    matchLabels:
      app: shop
      coordination: voter
  template:
    metadata:
      labels:
        app: shop
        coordination: voter
    spec:
      # 10 s for preStop, then at most 30 s each for requests, operations, leader tasks, messages and locks. It usually takes under a second.
      terminationGracePeriodSeconds: 180
      topologySpreadConstraints:
        # Two voters on one machine stop all locks when it fails.
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels:
              app: shop
              coordination: voter
      containers:
        - name: shop
          image: shop:latest
          env:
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
              # How many seconds the JVM caches the address of another pod. The default is 30.
              value: -Dsun.net.inetaddr.ttl=5
          ports:
            - name: http
              containerPort: 8080
            - name: peers
              containerPort: 8090
          # Do not use readiness here: an instance that waits for the others would be killed before they start.
          startupProbe:
            httpGet:
              path: /actuator/health/liveness
              port: http
            periodSeconds: 2
            failureThreshold: 60
          # Keep "coordination" out of this probe: a restart does not restore a majority, and removes another vote.
          livenessProbe:
            httpGet:
              path: /actuator/health/liveness
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
          # Fails until the instance can vote, so that an update does not stop the next pod too early.
          readinessProbe:
            httpGet:
              path: /actuator/health/readiness
              port: http
            periodSeconds: 2
            timeoutSeconds: 2
          lifecycle:
            preStop:
              # Requests keep arriving until all proxies have removed the pod. Needs Kubernetes 1.30 or newer.
              sleep:
                seconds: 10
          resources:
            requests:
              cpu: 500m
              memory: 512Mi
            limits:
              # No CPU limit: an instance that is throttled for seconds is suspected, and loses its leases.
              memory: 1Gi
          volumeMounts:
            - name: configuration
              mountPath: /etc/shop
      volumes:
        - name: configuration
          configMap:
            name: shop
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: shop-voters
spec:
  # Two of the three voters must be running.
  maxUnavailable: 1
  selector:
    matchLabels:
      app: shop
      coordination: voter
