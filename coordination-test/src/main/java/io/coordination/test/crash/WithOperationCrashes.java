package io.coordination.test.crash;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.springframework.context.annotation.Import;

/**
 * Adds an {@link OperationCrashes} bean to the application context of a {@code @SpringBootTest}. Tests of annotated
 * classes do not run concurrently.
 */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Import(CrashConfiguration.class)
@ResourceLock("io.coordination.test.crash.OperationCrashes")
public @interface WithOperationCrashes {}
