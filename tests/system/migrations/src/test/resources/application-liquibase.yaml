spring.liquibase.enabled: true
