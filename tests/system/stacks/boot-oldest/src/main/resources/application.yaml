spring:
  application.name: shop
  main.banner-mode: off
  datasource.hikari.maximum-pool-size: 4
  # Shows whether the mapper of the application writes the payloads
  jackson.property-naming-strategy: SNAKE_CASE
  jackson2.property-naming-strategy: SNAKE_CASE
server.address: 127.0.0.1
management:
  endpoints.web.exposure.include: health, metrics, coordination, coordinationpage, deadletters, lockrelease, stuckoperations
  endpoint:
    health.show-details: always
    deadletters.access: unrestricted
    lockrelease.access: unrestricted
    stuckoperations.access: unrestricted
coordination:
  store: jdbc
  jdbc.initialize-schema: always
  peers.address: 127.0.0.1
---
spring.config.activate.on-profile: shop
coordination:
  websocket.span-instances: true
  messages.topics.durable.publish: durable
