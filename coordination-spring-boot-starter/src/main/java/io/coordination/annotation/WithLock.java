package io.coordination.annotation;

import io.coordination.lock.OnLost;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AliasFor;

/**
 * Runs the annotated method under a lease on a named resource, so that only one caller executes it at a time.
 *
 * <pre>{@code
 * @WithLock(name = "seat", key = "#seatId")
 * @Transactional
 * public Ticket reserve(long seatId) { ... }
 * }</pre>
 *
 * <p>A lease can end while the method runs. In that case, its fencing token protects the data. Inside the method, the
 * lease is available from {@link io.coordination.lock.DistributedLockManager#current()}, or, for a {@code Mono} or
 * {@code Flux}, under the key {@code Lease.class} in the Reactor context. If the lease is lost, a transaction inside
 * the lock is not committed and the call fails with {@link io.coordination.lock.LeaseLostException}. An exception
 * thrown by the method takes precedence and carries the loss as a suppressed exception.
 *
 * <p>Several locks: repeat the annotation, or let the key be a collection or an array, such as <code>{#from,
 * #to}</code>. The call acquires all locks or none, as {@link io.coordination.lock.LockSet} describes, and its lease
 * covers all of them. An overriding method that declares its own annotations does not inherit any others. A resource
 * that occurs twice has the settings of its first annotation. The strictest {@link #onStoreFailure} applies (FAIL, then
 * SKIP, then PROCEED), and the {@link #whenBusy} of the busy lock, which is FAIL if annotations of its name disagree.
 *
 * <p>Return types: the lock is held until a {@code CompletionStage}, {@code CompletableFuture}, {@code Mono} or
 * {@code Flux} completes or is canceled; for other types, it is held until the method returns. {@code Mono} and
 * {@code Flux} acquire the lock on each subscription, without blocking; other methods block the calling thread while
 * they wait. An R2DBC transaction is checked before its commit. Other reactive transactions inside the lock are not;
 * {@link OnLost#INTERRUPT} cancels them.
 *
 * <p>Kotlin: a suspending function, and each collection of a {@code Flow}, waits without blocking a thread, and holds
 * the lock until it completes. The lease follows the coroutine across threads.
 *
 * <p>Advice order: the lock is acquired before a transaction declared on the same method begins, and released after it
 * completes. It is acquired inside {@code @Async}, and separately for each attempt of {@code @Retryable}. The arguments
 * of a {@code @Validated} bean are validated first. A call from within a transaction keeps the
 * lock until that transaction has completed. A retry, or a new subscription after a failure, is never skipped: it
 * throws, with the earlier failure as a suppressed exception. If its lock skips without waiting, the retry takes over
 * the minimum hold of the failed attempt.
 *
 * <p>As with every Spring proxy, self-invocation is not intercepted; use
 * {@link io.coordination.lock.DistributedLockManager#run} instead. An invalid declaration (a private, static or final
 * method, a malformed key or duration) fails application startup.
 *
 * <p>Durations are written as {@code 5s}, {@code 100ms} or {@code PT5S}. String attributes support {@code ${...}}
 * property placeholders. Attributes that are not set default to the {@code coordination.locks} properties;
 * {@code coordination.locks.names.<name>} takes precedence over both.
 */
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Repeatable(WithLock.List.class)
public @interface WithLock {

    /** The order of the advice. It runs outside {@code @Transactional}, which has the lowest precedence by default. */
    int ORDER = Ordered.LOWEST_PRECEDENCE - 1000;

    /** {@return an alias for {@link #name()}} */
    @AliasFor("name")
    String value() default "";

    /**
     * {@return the name of the lock, as a literal} Defaults to the simple class name, a dot and the method name. So
     * classes with the same simple name share a lock, and so do beans that inherit the method; startup reports both.
     * For one lock per subclass, set a name and {@code key = "target.class.name"}.
     */
    @AliasFor("value")
    String name() default "";

    /**
     * {@return a SpEL expression over the arguments that identifies the resource to lock, such as {@code #order.id}}
     * Leave it empty if the name refers to a single resource. A collection or an array locks each of its elements. A
     * key must not be null or blank. If there are no elements, the method runs without this lock.
     *
     * <p>The expression can also use {@code #p0}, {@code #a0}, beans, {@code method}, {@code methodName},
     * {@code target} and {@code args}. Its value becomes text, which is not trimmed. Equal numbers have one text, such
     * as {@code 1.5} for 1.50. An enum gives its name, an {@code Optional} its value, an entity its {@code @Id}, and a
     * point in time its value in UTC. Other objects use a converter of the application, or {@code toString}. Maps,
     * {@code byte[]}, {@code char[]}, nested collections and objects without their own {@code toString} are rejected.
     */
    String key() default "";

    /**
     * {@return a SpEL expression over the arguments that says whether a call takes this lock, such as
     * {@code #order.id != null}} It is evaluated once for each call, before the key. If it is false or null, the method
     * runs without this lock. Its other annotations still apply.
     */
    String condition() default "";

    /** {@return how long the lease remains valid after the last successful renewal} */
    String lease() default "";

    /**
     * {@return how long to wait for the lease; {@code 0s} tries once} Defaults to {@code retryInterval} times
     * {@code maxRetries}. With {@code 0s}, the caller still waits for one response from the store, for at most one
     * lease, unless this instance already holds or requests the lock.
     */
    String waitAtMost() default "";

    /** {@return the minimum delay between a waiter's attempts, unless a release wakes the waiter} */
    String retryInterval() default "";

    /**
     * {@return how many retry intervals to wait if {@code waitAtMost} is not set; -1 for the default} This attribute or
     * {@code retryInterval} overrides a {@code wait-at-most} that is configured for all locks.
     */
    int maxRetries() default -1;

    /** {@return the maximum time the lease is held, even if the method still runs} Re-entry does not extend it. */
    String maximumHold() default "";

    /**
     * {@return whether the lease is renewed automatically while the method runs; a single value, or empty for the
     * default}
     */
    boolean[] renew() default {};

    /** {@return what happens to the method if the lease is lost; a single value, or empty for the default} */
    OnLost[] onLost() default {};

    /**
     * {@return what happens if the lock is still busy when the wait times out; a single value, or empty for the
     * default} {@link WhenBusy#SKIP} is for methods that return void, {@code Optional}, {@code Mono}, {@code Flux}, or
     * a {@code CompletionStage} of {@code Void} or {@code Optional}.
     */
    WhenBusy[] whenBusy() default {};

    /**
     * {@return what happens if the store is still unavailable when the wait times out; a single value, or empty for the
     * default} {@link OnStoreFailure#PROCEED} is not supported for {@code Mono}, {@code Flux} and operations.
     */
    OnStoreFailure[] onStoreFailure() default {};

    /** {@return the minimum time the lock is held, even if the method returns earlier; see {@link SchedulerLock}} */
    String minimumHold() default "";

    /**
     * {@return the maximum number of concurrent callers per key, across all instances; from 1 to 1,000} All methods
     * that use the same lock name must declare the same number.
     */
    int permits() default 1;

    /**
     * {@return whether the database transactions under the lock are fenced; a single value, or empty for the default} A
     * fenced transaction loses no update, even if its instance pauses until another one has the lock. This applies to
     * read-write JDBC and JPA transactions that begin under the lock, or in which it is acquired. The default is true.
     */
    boolean[] fenced() default {};

    /** Container for repeated annotations, added implicitly by the compiler. */
    @Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
    @Retention(RetentionPolicy.RUNTIME)
    @Documented
    @interface List {
        /** {@return the repeated annotations} */
        WithLock[] value();
    }
}
