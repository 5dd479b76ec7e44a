package io.coordination.benchmarks.startup;

import io.coordination.annotation.WithLock;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;

/**
 * The same application as {@link BareApplication}, but with the starter and with locked bean methods, one of which has
 * a key.
 */
@SpringBootConfiguration
@EnableAutoConfiguration
public class LockedApplication {

    public static void main(String[] args) {
        StartupResult.run(LockedApplication.class);
    }

    @Bean
    BoxOffice office() {
        return new BoxOffice();
    }

    /** A bean whose methods are locked. */
    public static class BoxOffice {

        @WithLock(name = "report")
        public void report() {}

        @WithLock(name = "seat", key = "#id")
        public void sell(long id) {}
    }
}
