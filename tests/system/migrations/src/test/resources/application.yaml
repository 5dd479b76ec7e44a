spring:
  application.name: shop
  main.banner-mode: off
  flyway.enabled: false
  liquibase.enabled: false
  liquibase.analytics-enabled: false
coordination:
  defaults: v2
  store: jdbc
  jdbc.initialize-schema: never
  peers.direct: false
  messages.topics.sales.publish: durable
