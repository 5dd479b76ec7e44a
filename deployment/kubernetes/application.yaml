# Three instances that vote, as a StatefulSet. Replace "shop" and the image. Its fields are checked in each build; it was never applied to a cluster.
# The secret is made once: kubectl create secret generic shop-coordination --from-literal=secret="$(openssl rand -base64 32)"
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
    coordination:
      peers:
        members:
          shop-0: ws://shop-0.shop-peers:8090
          shop-1: ws://shop-1.shop-peers:8090
          shop-2: ws://shop-2.shop-peers:8090
---
# Gives each voter a name under which the others find it.
apiVersion: v1
kind: Service
metadata:
  name: shop-peers
spec:
  clusterIP: None
  # A voter is ready when others have told it what they know. They have to find it before.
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
  # As many as there are members. More instances are workers: workers.yaml.
  replicas: 3
  serviceName: shop-peers
  # All at once after an outage: two of three are needed. Updates go one by one all the same.
  podManagementPolicy: Parallel
  # A pod comes back with another address, and is ready before all others have linked with it there: the cluster's DNS may tell them the old one for 30 s.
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
      # 10 s of preStop, then requests, operations, leaders' work, messages and locks, 30 s at most each. Mostly it takes less than a second.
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
              # For how many seconds the JVM remembers the address of another pod; 30 without this.
              value: -Dsun.net.inetaddr.ttl=5
          ports:
            - name: http
              containerPort: 8080
            - name: peers
              containerPort: 8090
          # Not readiness: an instance that waits for others would be killed before they come.
          startupProbe:
            httpGet:
              path: /actuator/health/liveness
              port: http
            periodSeconds: 2
            failureThreshold: 60
          # Never with coordination in it: a restart brings no majority back, and takes a vote away.
          livenessProbe:
            httpGet:
              path: /actuator/health/liveness
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
          # Says no until the vote of the instance counts, so that an update does not stop the next one before.
          readinessProbe:
            httpGet:
              path: /actuator/health/readiness
              port: http
            periodSeconds: 2
            timeoutSeconds: 2
          lifecycle:
            preStop:
              # Requests go on coming until all have heard that the pod ends. Kubernetes 1.30 or newer.
              sleep:
                seconds: 10
          resources:
            requests:
              cpu: 500m
              memory: 512Mi
            limits:
              # None for the processor: an instance that is throttled for seconds is suspected, and loses leases.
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
  # Of three voters two have to be there.
  maxUnavailable: 1
  selector:
    matchLabels:
      app: shop
      coordination: voter
