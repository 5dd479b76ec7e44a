package io.coordination.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.core.annotation.AliasFor;

/**
 * Runs a scheduled method once per tick (a point in its schedule), on one of the instances. The store records the last
 * tick.
 *
 * <pre>{@code
 * @Scheduled(cron = "0 0 * * * *")
 * @SchedulerLock(name = "invoices")
 * public void sendInvoices() { ... }
 * }</pre>
 *
 * <p>Each call acquires the lock, as {@link WithLock} does. A tick waits while the lock is busy, whereas a direct call
 * is skipped. The lease is renewed while the method runs, so its duration does not have to cover the execution time.
 *
 * <p><b>The latest missed tick runs late</b>, so a night job may run at noon after an outage. {@code catchUp = 0}
 * prevents that.
 *
 * <p>The lease ends after {@link #maximumHold()}, which defaults to 365 days. The method then keeps running, but its
 * transactions no longer commit.
 *
 * <p>Runs do not overlap, with three exceptions: the running instance pauses for longer than the lease; it cannot reach
 * the store for that long, while other instances can; or the run exceeds a configured maximum hold.
 *
 * <p>The key of a scheduled method may read its bean, as in {@code target.tenant}. It is evaluated once at startup, and
 * becomes part of the job's name: {@code billing [north]}. Methods that share a lock have names such as {@code billing
 * (Billing.remind)}. Adding or removing such a method leaves the name, ticks and history of the other as they are.
 * The properties under {@code coordination.locks.names} override this annotation.
 */
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@WithLock(waitAtMost = "0s", whenBusy = WhenBusy.SKIP)
public @interface SchedulerLock {

    /** {@return an alias for {@link WithLock#name()}} */
    @AliasFor(annotation = WithLock.class)
    String name() default "";

    /** {@return an alias for {@link WithLock#key()}} */
    @AliasFor(annotation = WithLock.class)
    String key() default "";

    /**
     * {@return how many times a tick is retried if the instance crashes during the run; at most 100} The method must be
     * safe to run again.
     */
    int retriesAfterCrash() default 0;

    /**
     * {@return how many missed ticks are caught up, with one run each; at most 1,000} The most recent ticks are used,
     * so 1 means a single run after any outage. Unless it is set, {@code coordination.jobs.run-missed-tick} applies.
     */
    int catchUp() default -1;

    /** {@return an alias for {@link WithLock#minimumHold()}} */
    @AliasFor(annotation = WithLock.class)
    String minimumHold() default "";

    /** {@return an alias for {@link WithLock#lease()}} */
    @AliasFor(annotation = WithLock.class)
    String lease() default "";

    /**
     * {@return an alias for {@link WithLock#maximumHold()}} Defaults to {@code coordination.jobs.maximum-hold}, or to
     * {@code coordination.locks.maximum-hold} if that is not set. A run that exceeds it counts as crashed, so the next
     * run may begin. If the job only inherits the 10 minutes of all locks, the next run waits for the method to return.
     */
    @AliasFor(annotation = WithLock.class)
    String maximumHold() default "";

    /**
     * {@return an alias for {@link WithLock#onStoreFailure()}} By default, the run is skipped with a warning. This can
     * happen right after application startup, for example. A cron tick waits 2 s for the store. {@code FAIL} then
     * throws {@link io.coordination.job.JobNotStartedException}, and {@code PROCEED} runs the tick on every instance.
     */
    @AliasFor(annotation = WithLock.class)
    OnStoreFailure[] onStoreFailure() default OnStoreFailure.SKIP;

    /** {@return an alias for {@link WithLock#fenced()}} */
    @AliasFor(annotation = WithLock.class)
    boolean[] fenced() default {};
}
