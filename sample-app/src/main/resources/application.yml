# BoxOffice sets the property "box" to the name of each instance.
box-office:
  self: ${box}
  # Whether a request from this machine may halt an instance in the middle of a purchase: see the README.
  allow-crash: false
  # How long the printer needs for each document.
  print-time: 1500ms
  # How long the button of the page cuts an instance off.
  cut-off-seconds: 20
  ports:
    box-a: 8080
    box-b: 8081
    box-c: 8082
  # The base URL of each instance.
  addresses:
    box-a: http://localhost:${box-office.ports.box-a}
    box-b: http://localhost:${box-office.ports.box-b}
    box-c: http://localhost:${box-office.ports.box-c}

coordination:
  node-id: ${box}
  caches:
    # Without this, a price change on one instance leaves the old price in the caches of the others.
    names: prices
  websocket:
    # Seat changes reach the browsers of all instances.
    span-instances: true
  locks:
    # After this time, the buyer gets the response that the seat is busy.
    wait-at-most: 15s
  election:
    groups:
      # The leader deletes the timelines of old purchases.
      expiry:
        lease: 2s
  operations:
    durable:
      # Another instance undoes the purchase of a dead instance after this time. Half the default, so that a visitor need not wait long.
      lease: 5s

spring:
  application:
    name: box-office
  cache:
    type: caffeine
    cache-names: prices
    caffeine:
      spec: maximumSize=1000,recordStats
  datasource:
    # An in-memory database that all instances in this JVM share. Each start resets the seats.
    url: jdbc:h2:mem:box-office;DB_CLOSE_DELAY=-1
    hikari:
      # Large enough for a third of a rush, because a small pool would serialize the buyers and hide the race. Three
      # such pools fit into PostgreSQL's default of 100 connections.
      maximum-pool-size: 24
      minimum-idle: 2
  data:
    redis:
      repositories:
        enabled: false
  mvc:
    problemdetails:
      enabled: true
  sql:
    init:
      mode: always
  web:
    resources:
      cache:
        cachecontrol:
          no-cache: true

server:
  # For an unknown name, the fallback lets the record Instances report a clear error.
  port: ${box-office.ports.${box}:0}
  shutdown: graceful
  tomcat:
    threads:
      # More than the 64 concurrent requests of a rush, so that the page stays responsive while they wait for the lock.
      max: 96

logging:
  include-application-name: false
  pattern:
    level: "%5p %-5instance"

management:
  health:
    redis:
      # Only the profile "redis" uses Redis.
      enabled: false
  endpoints:
    web:
      exposure:
        include: health, info, metrics, prometheus, coordination, coordinationpage

---
# The instances use a member list, unless the profile "copy" lets them discover each other through the store.
spring:
  config:
    activate:
      on-profile: "!copy"

coordination:
  peers:
    # The voters. A lock is granted with two of the three votes.
    members:
      box-a: ws://127.0.0.1:8090
      box-b: ws://127.0.0.1:8091
      box-c: ws://127.0.0.1:8092
    # A published secret is acceptable only here, because the instances listen on loopback. In production, take the
    # secret from the environment or a vault.
    address: 127.0.0.1
    secret: a public secret, only for the demo on loopback
    # How long a vote is valid. A seat stays locked for this time after its holder dies, and no lock is granted for
    # this time after all instances restart. A running holder renews its lease as long as needed.
    grant: 2s

---
# All instances in one JVM. The sample has no login, so the dashboard has buttons only here, where other machines
# cannot connect. Turn them off if you change the address.
spring:
  config:
    activate:
      on-profile: "!one-instance"

server:
  address: 127.0.0.1

coordination:
  page:
    actions: true

---
# One process for each instance. The database runs in another process: see the README.
spring:
  config:
    activate:
      on-profile: one-instance & !postgres
  datasource:
    url: jdbc:h2:tcp://localhost:9092/mem:box-office;DB_CLOSE_DELAY=-1
    username: sa

coordination:
  jdbc:
    # By default, the starter creates its tables only in embedded databases.
    initialize-schema: always

---
spring:
  config:
    activate:
      on-profile: postgres
  # SPRING_DATASOURCE_URL, SPRING_DATASOURCE_USERNAME and SPRING_DATASOURCE_PASSWORD override these.
  datasource:
    url: jdbc:postgresql://localhost:5432/box_office
    username: box_office

coordination:
  jdbc:
    initialize-schema: always

---
# The database is the lock store, so the instances do not vote.
spring:
  config:
    activate:
      on-profile: jdbc | copy

coordination:
  store: jdbc
  jdbc:
    initialize-schema: always

---
# Redis is the lock store. SPRING_DATA_REDIS_HOST and SPRING_DATA_REDIS_PORT override the default, localhost:6379.
spring:
  config:
    activate:
      on-profile: redis

coordination:
  store: redis

management:
  health:
    redis:
      enabled: true
