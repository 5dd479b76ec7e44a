package io.coordination.test.crash;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.springframework.context.annotation.Import;

/** Adds the bean {@link OperationCrashes} to the application of a {@code @SpringBootTest}. Tests of such classes do not run at the same time. */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Import(CrashConfiguration.class)
@ResourceLock("io.coordination.test.crash.OperationCrashes")
public @interface WithOperationCrashes {}
