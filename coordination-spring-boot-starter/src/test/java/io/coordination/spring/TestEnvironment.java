package io.coordination.spring;

import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.StandardEnvironment;

/** Lets a test override the system property {@code coordination.defaults}, which the POM sets to v2. */
public final class TestEnvironment {

    public static final String V1 = "coordination.defaults=v1";

    private TestEnvironment() {}

    /** Returns an environment in which these {@code name=value} pairs have the highest precedence. */
    public static ConfigurableEnvironment overriding(String... properties) {
        ConfigurableEnvironment environment = new StandardEnvironment();
        TestPropertyValues.of(properties).applyTo(environment);
        return environment;
    }
}
