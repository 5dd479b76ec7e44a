spring.flyway.ignore-migration-patterns: "*:future,repeatable:missing"
