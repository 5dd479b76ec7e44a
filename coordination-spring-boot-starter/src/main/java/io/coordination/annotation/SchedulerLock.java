package io.coordination.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.core.annotation.AliasFor;

/**
 * A scheduled method that runs once for each tick, on one of the instances. The store remembers the last tick, and runs never overlap.
 *
 * <pre>{@code
 * @Scheduled(cron = "0 0 * * * *")
 * @SchedulerLock(name = "invoices")
 * public void sendInvoices() { ... }
 * }</pre>
 *
 * <p>Each call takes the lock, as {@link WithLock} does, and is skipped while the lock is busy. A direct call does only that, and is no tick. The lease
 * renews itself for as long as the method runs, so its length is not a guess at how long that may be.
 */
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@WithLock(waitAtMost = "0s", whenBusy = WhenBusy.SKIP)
public @interface SchedulerLock {

    /** {@return as {@link WithLock#name()}} */
    @AliasFor(annotation = WithLock.class)
    String name() default "";

    /** {@return as {@link WithLock#key()}} */
    @AliasFor(annotation = WithLock.class)
    String key() default "";

    /** {@return how often a tick is repeated because the instance died during its run; at most 100} The method must tolerate a second run. */
    int retriesAfterCrash() default 0;

    /** {@return how many missed ticks are made up, each with one run; at most 1,000} These are the latest ones, so 1 means one run after any outage. */
    int catchUp() default 0;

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
