package io.coordination.process;

import io.coordination.annotation.CausalListener;
import java.io.IOException;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * An application in its own process that records each sale that it receives exactly once. It exits when its parent
 * process exits.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
class ListeningInstance {

    private final JdbcTemplate jdbc;

    ListeningInstance(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    public static void main(String[] arguments) throws IOException {
        SpringApplication application = new SpringApplication(ListeningInstance.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        application.run(arguments);
        System.in.transferTo(java.io.OutputStream.nullOutputStream());
        Runtime.getRuntime().halt(1);
    }

    @CausalListener(topic = "sales", name = "books", exactlyOnce = true)
    void onSale(int number) {
        jdbc.update("insert into booked (number) values (?)", number);
    }
}
