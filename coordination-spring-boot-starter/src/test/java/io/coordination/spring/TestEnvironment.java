package io.coordination.spring;

import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.StandardEnvironment;

/** Lets a test override the properties of its application. */
public final class TestEnvironment {

    private TestEnvironment() {}

    /** Returns an environment in which these {@code name=value} pairs have the highest precedence. */
    public static ConfigurableEnvironment overriding(String... properties) {
        ConfigurableEnvironment environment = new StandardEnvironment();
        TestPropertyValues.of(properties).applyTo(environment);
        return environment;
    }
}
