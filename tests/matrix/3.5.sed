# Adapts a copy of the POMs and the tests to Spring Boot 3.5. scripts/matrix runs it with sed -zE, so a pattern may span lines.

# Modules that Spring Boot 4 split off or renamed
s#<dependency>\s*<groupId>[^<]*</groupId>\s*<artifactId>spring-boot-(jdbc|transaction|health|micrometer-metrics|resttestclient|starter-webmvc-test)</artifactId>\s*<[^<]*<[^<]*</dependency>##g
s#spring-boot-starter-webmvc<#spring-boot-starter-web<#
s#org.springframework.boot(</groupId>\s*<artifactId>)spring-boot-r2dbc#org.springframework\1spring-r2dbc#
s#,\s*"spring-boot-(health|http|jackson|jdbc|micrometer|r2dbc|servlet|sql|tomcat|transaction|validation|web)"##g

# The versions that go with it. @ParameterizedClass needs JUnit 5.13.
s#(<shedlock.version>)[^<]*#\16.10.0#
s#(<mybatis-spring.version>)[^<]*#\13.0.5#
s#<dependencyManagement>\s*<dependencies>#&<dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>5.14.4</version><type>pom</type><scope>import</scope></dependency>#
s#<artifactId>jspecify</artifactId>#&<version>1.0.0</version>#

# The tests read answers with Jackson 3. On Spring Boot 3, the starter and Spring use Jackson 2 all the same.
s#<groupId>tools.jackson.core</groupId>#&<version>3.1.7</version>#

# Spring Boot 3 configures every library that it finds. It would connect to a Redis on localhost, and scan classes that are wrong on purpose.
s#<argLine>#&-Dmanagement.health.redis.enabled=false -Dspring.autoconfigure.exclude= #
s#spring\.autoconfigure\.exclude=#&org.springframework.boot.autoconfigure.data.redis.RedisAutoConfiguration,org.springframework.boot.autoconfigure.data.redis.RedisRepositoriesAutoConfiguration,org.springframework.boot.autoconfigure.integration.IntegrationAutoConfiguration,org.springframework.boot.autoconfigure.quartz.QuartzAutoConfiguration,org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration,#g
s#AutoConfiguration, -XX#AutoConfiguration -XX#

# Moved types
s#\bNameGenerator\b#ClassNameGenerator#g
s#boot\.cache\.actuate\.endpoint\.#boot.actuate.cache.#g
s#boot\.jdbc\.autoconfigure\.DataSourceInitialization#boot.autoconfigure.sql.init.SqlInitialization#g
s#DataSourceInitializationAutoConfiguration#SqlInitializationAutoConfiguration#g
s#boot\.(jackson|jdbc|transaction|validation)\.autoconfigure\.#boot.autoconfigure.\1.#g
s#boot\.health\.(contributor|actuate\.endpoint)\.#boot.actuate.health.#g
s#boot\.web\.server\.context\.#boot.web.context.#g

# Spring Integration 6 has no type parameters, and needs the other registry
s#LockRegistry<\?>#LockRegistry#g
s#\bCoordinationLockRegistry([(; ])#LeaseLockRegistry\1#g

# Spring 6 has no @Retryable
s#import org.springframework.resilience[^;]*;|@EnableResilientMethods|@Retryable\([^)]*\)##g
s#"retried", "asyncRetried", ("retriedOperation"), "retriedMono"#\1#

# HikariCP 6 has no provider of credentials
s#("setter", )"provider", #\1#
s#pool.setCredentialsProvider[^;]*;##

# A context of Spring 6 cannot pause, so it stops
s#(app|first|paused|[cC]ontext\(\))\.pause\(\);#\1.stop();#g
s#(app|first|paused|[cC]ontext\(\))\.restart\(\);#\1.start();#g

# Renamed members
s#\.onMethodInvocation\(method\)#.onMethod(method).invoke()#g
s#\.on(Method|Constructor)Invocation\(#.on\1(#g
s#\.onFieldAccess\(#.onField(#g
s#WebServerApplicationContext.GRACEFUL_SHUTDOWN_PHASE#org.springframework.boot.web.context.WebServerGracefulShutdownLifecycle.SMART_LIFECYCLE_PHASE#g
s#\.runInTransaction\(work\)#.unwrap(org.hibernate.SessionFactory.class).inTransaction(work::accept)#g
