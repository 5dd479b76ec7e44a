package io.coordination.test.timer;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.springframework.context.annotation.Import;

/** Adds the bean {@link TestTimers} to the application of a Spring test. Such tests never run in parallel. */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Import(TestTimers.class)
@ResourceLock("io.coordination.test.timer.TestTimers")
public @interface WithTestTimers {}
