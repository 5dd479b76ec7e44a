spring.flyway.enabled: true
spring.flyway.validate-migration-naming: true
spring.flyway.locations: classpath:db/migration,classpath:io/coordination/jdbc/{vendor}
