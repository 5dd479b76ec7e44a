package io.coordination.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.core.annotation.AliasFor;

/**
 * A scheduled method that runs on one instance at a time. Other instances skip it while the lock is held. It is {@link WithLock} with settings for
 * schedules.
 *
 * <pre>{@code
 * @Scheduled(cron = "0 0 * * * *")
 * @SchedulerLock(name = "invoices", minimumHold = "30s")
 * public void sendInvoices() { ... }
 * }</pre>
 *
 * <p>The lease renews itself for as long as the method runs, so its length is not a guess at how long that may be. The minimum hold keeps others out although the
 * method was quick: give it more than the clocks of the instances differ by, and less than the time between two runs.
 */
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@WithLock(waitAtMost = "0s", whenBusy = WhenBusy.SKIP)
public @interface SchedulerLock {

    /** {@return as {@link WithLock#name()}} */
    @AliasFor(annotation = WithLock.class)
    String name() default "";

    /** {@return as {@link WithLock#minimumHold()}} */
    @AliasFor(annotation = WithLock.class)
    String minimumHold() default "";

    /** {@return as {@link WithLock#lease()}} */
    @AliasFor(annotation = WithLock.class)
    String lease() default "";

    /** {@return as {@link WithLock#maximumHold()}} */
    @AliasFor(annotation = WithLock.class)
    String maximumHold() default "";

    /** {@return as {@link WithLock#onStoreFailure()}} By default a run is left out, with a warning, such as while the application has just started. */
    @AliasFor(annotation = WithLock.class)
    OnStoreFailure[] onStoreFailure() default OnStoreFailure.SKIP;
}
