spring:
  application.name: shop
  main.banner-mode: off
  flyway.enabled: false
  liquibase.enabled: false
  liquibase.analytics-enabled: false
coordination:
  store: jdbc
  jdbc.initialize-schema: never
  peers.direct: false
  messages.topics.sales.publish: durable
