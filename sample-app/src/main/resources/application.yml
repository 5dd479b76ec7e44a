# Three instances, each with the name that it was started with: see BoxOffice.
box-office:
  self: ${box}
  # Whether a request from this machine may halt an instance in the middle of a purchase: see the README.
  allow-crash: false
  ports:
    box-a: 8080
    box-b: 8081
    box-c: 8082
  # Where browsers and buyers find them.
  addresses:
    box-a: http://localhost:${box-office.ports.box-a}
    box-b: http://localhost:${box-office.ports.box-b}
    box-c: http://localhost:${box-office.ports.box-c}

coordination:
  node-id: ${box}
  websocket:
    # Seats change colour in the browsers of all instances.
    span-instances: true
  locks:
    # A buyer gives up after this time and is told that the seat is busy.
    wait-at-most: 15s
  election:
    groups:
      # The leader deletes the stories of old purchases.
      expiry:
        lease: 2s
  operations:
    # Purchases of different seats run side by side, those of one seat one after the other: a key keeps them apart. As many as there are
    # connections to the database, and then some that wait for a card company or a lock.
    concurrency: 32
    durable:
      # Another instance undoes the purchase of a dead instance after this time. Half the default, so that a visitor need not wait long.
      lease: 5s

spring:
  application:
    name: box-office
  datasource:
    # In memory, and the same for all instances in this JVM: each start opens an empty house.
    url: jdbc:h2:mem:box-office;DB_CLOSE_DELAY=-1
    hikari:
      # Every transaction of a rush gets a connection at once; with few connections the pool itself would keep buyers apart. A third of
      # the buyers come to each instance, and PostgreSQL has 100 connections for all.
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
  # Instances tells what is wrong with a name that has no port.
  port: ${box-office.ports.${box}:0}
  shutdown: graceful
  tomcat:
    threads:
      # More than the 64 buyers of a rush, should they all come to one instance: the page is served while they wait for the lock.
      max: 96

logging:
  include-application-name: false
  pattern:
    level: "%5p %-5instance"

management:
  health:
    redis:
      # Only the profile redis has one.
      enabled: false
  endpoints:
    web:
      exposure:
        include: health, info, metrics, prometheus, coordination, coordinationpage

---
# The instances are listed, unless they are copies that find each other in the store.
spring:
  config:
    activate:
      on-profile: "!copy"

coordination:
  peers:
    # Where they find each other. A lock is held by whoever has two of the three votes.
    members:
      box-a: ws://127.0.0.1:8090
      box-b: ws://127.0.0.1:8091
      box-c: ws://127.0.0.1:8092
    # A secret that everybody can read protects nothing. It does here, where all instances listen on this machine only: they show it
    # to each other, and nobody else can reach them. Yours comes from the environment or a vault.
    address: 127.0.0.1
    secret: everybody knows this one, it is for the demo on loopback
    # How long a vote lasts: so long a seat stays locked after the instance that holds it died, and so long nobody gets a lock after all
    # instances have started anew. A lease of a living holder is renewed for as long as needed.
    grant: 2s

---
# One instance a process: the database is another one, see the README.
spring:
  config:
    activate:
      on-profile: one-instance & !postgres
  datasource:
    url: jdbc:h2:tcp://localhost:9092/mem:box-office;DB_CLOSE_DELAY=-1
    username: sa

coordination:
  jdbc:
    # By default the tables of the starter are created in embedded databases only.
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
# The database decides who has a lock, and no instance votes.
spring:
  config:
    activate:
      on-profile: jdbc | copy

coordination:
  store: jdbc
  jdbc:
    initialize-schema: always

---
# A Redis does, at SPRING_DATA_REDIS_HOST and SPRING_DATA_REDIS_PORT, by default on this machine.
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
