package io.coordination.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;

/**
 * Adds the starter's annotations and beans to a test slice, such as {@code @DataJpaTest} or {@code @WebMvcTest}. It
 * leaves out endpoints, meters and the broker for browsers.
 *
 * <p>The store is {@code local} and there are no links, unless the test's own properties set {@code coordination.store}.
 */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ImportAutoConfiguration
public @interface AutoConfigureCoordination {}
