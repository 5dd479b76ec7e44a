package io.coordination.benchmarks.startup;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;

/** The baseline application: Actuator and one bean, without the starter. */
@SpringBootConfiguration
@EnableAutoConfiguration
public class BareApplication {

    public static void main(String[] args) {
        StartupResult.run(BareApplication.class);
    }

    @Bean
    BoxOffice office() {
        return new BoxOffice();
    }

    /** A bean whose methods use no lock. */
    public static class BoxOffice {

        public void report() {}

        public void sell(long id) {}
    }
}
