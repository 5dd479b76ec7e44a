package io.coordination.r2dbc;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Import;
import org.springframework.data.r2dbc.repository.config.EnableR2dbcRepositories;

/** An application with WebFlux and Spring Data R2DBC. */
@EnableAutoConfiguration
@EnableR2dbcRepositories(considerNestedRepositories = true)
@Import(Accounts.class)
class Bank {

    static SpringApplicationBuilder withUrl(String r2dbcUrl, String... properties) {
        return withProperties(properties).properties("spring.r2dbc.url=" + r2dbcUrl);
    }

    /** Creates the application without a web server or links, unless the properties enable them. */
    static SpringApplicationBuilder withProperties(String... properties) {
        return new SpringApplicationBuilder(Bank.class)
                .properties(
                        "spring.application.name=bank",
                        "spring.main.banner-mode=off",
                        "spring.main.web-application-type=none",
                        "coordination.store=jdbc",
                        "coordination.jdbc.initialize-schema=always",
                        "coordination.peers.enabled=false")
                .properties(properties);
    }
}
