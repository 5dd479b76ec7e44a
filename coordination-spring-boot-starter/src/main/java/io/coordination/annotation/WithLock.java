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
 * A method that runs under a lease on a named resource, so that one caller at a time is inside.
 *
 * <pre>{@code
 * @WithLock(name = "seat", key = "#seat.id")
 * @Transactional
 * public Ticket reserve(Seat seat) { ... }
 * }</pre>
 *
 * <p>A lease can end while the method runs. Its fencing token is what protects the data then; inside the method it is
 * reached by {@link io.coordination.lock.DistributedLockManager#current()}, in a {@code Mono} or {@code Flux} as the value
 * of the key {@code Lease.class} in the Reactor context. If the lease is lost, a transaction under it is not committed and
 * the call ends with {@link io.coordination.lock.LeaseLostException}; an exception of the method itself wins and carries
 * the loss as a suppressed one.
 *
 * <p>Several locks: repeat the annotation, or let the key be a collection or an array, such as <code>{#from, #to}</code>. The call gets all locks or
 * none, as {@link io.coordination.lock.LockSet} describes, and its lease stands for all of them. An overriding method with its own annotations does not
 * inherit further ones.
 *
 * <p>Return types: the lock is held until a {@code CompletionStage}, {@code CompletableFuture}, {@code Mono} or {@code
 * Flux} has completed or was cancelled, and for all others until the method returns. {@code Mono} and {@code Flux} acquire
 * on each subscription, without blocking; all others block the calling thread while they wait. An R2DBC transaction is
 * checked before its commit. Other reactive transactions inside the lock are not; {@link OnLost#INTERRUPT} cancels them.
 *
 * <p>Kotlin: a suspending function, and each collection of a {@code Flow}, waits without a thread, and holds the lock until it has ended. The lease
 * follows the coroutine across threads.
 *
 * <p>Order: the lock is taken before a transaction of the same method begins and released after it has completed, and is
 * taken within {@code @Async} and anew for each attempt of {@code @Retryable}. The arguments of a {@code @Validated} bean are checked before. A call from within a transaction keeps the
 * lock until that transaction has completed.
 *
 * <p>As with every Spring proxy, a call from within the same object does not pass through it; {@link
 * io.coordination.lock.DistributedLockManager#run} serves there. An annotation that cannot work (a private, static or final method, an
 * unreadable key, a wrong duration) stops the application at start-up.
 *
 * <p>Durations are written as {@code 5s}, {@code 100ms} or {@code PT5S}; in texts {@code ${...}} stands for a property.
 * An attribute that is not given here is as {@code coordination.locks} says; {@code coordination.locks.names.<name>} goes before both.
 */
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Repeatable(WithLock.List.class)
public @interface WithLock {

    /** The order of the advice: around that of {@code @Transactional}, whose order is the lowest unless it was changed. */
    int ORDER = Ordered.LOWEST_PRECEDENCE - 1000;

    /** {@return the same as {@link #name()}} */
    @AliasFor("name")
    String value() default "";

    /** {@return the name of the lock, taken literally} Simple name of the class, a dot and the name of the method by default. */
    @AliasFor("value")
    String name() default "";

    /**
     * {@return a SpEL expression over the arguments that says which of the resources of this name is meant, such as {@code #order.id}} Empty where
     * there is only one. A collection or an array locks each of its elements. A key must not be null or blank, and a call must have at least one lock.
     */
    String key() default "";

    /** {@return how long the lease outlives its holder's last successful renewal} */
    String lease() default "";

    /** {@return how long to wait for the lease; {@code 0s} tries once} {@code retryInterval} times {@code maxRetries} by default. */
    String waitAtMost() default "";

    /** {@return the least pause between a waiter's attempts, unless a release wakes it} */
    String retryInterval() default "";

    /** {@return how many retry intervals to wait where {@code waitAtMost} is not given; -1 for not given} */
    int maxRetries() default -1;

    /** {@return when the lease ends although the method goes on} */
    String maximumHold() default "";

    /** {@return whether the lease renews itself while the method runs; one value, or none for not given} */
    boolean[] renew() default {};

    /** {@return what a lost lease does to the method; one value, or none for not given} */
    OnLost[] onLost() default {};

    /**
     * {@return what happens when others hold the lock until the wait ends; one value, or none for not given} {@link WhenBusy#SKIP} is for methods
     * that return void, {@code Optional}, {@code Mono}, {@code Flux}, or a {@code CompletionStage} of {@code Void} or {@code Optional}.
     */
    WhenBusy[] whenBusy() default {};

    /**
     * {@return what happens when the store that arbitrates does not answer until the wait ends; one value, or none for not given} {@link
     * OnStoreFailure#PROCEED} is not for {@code Mono}, {@code Flux} and operations.
     */
    OnStoreFailure[] onStoreFailure() default {};

    /** {@return for how long others are kept out at least, though the method was quicker; see {@link SchedulerLock}} */
    String minimumHold() default "";

    /**
     * {@return how many callers may be inside at once for each key, on all instances together; from 1 to 1,000} All methods that use a lock name must
     * have the same number.
     */
    int permits() default 1;

    /** Holds the repeated annotations of a method. The compiler writes it. */
    @Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
    @Retention(RetentionPolicy.RUNTIME)
    @Documented
    @interface List {
        /** {@return the repeated annotations} */
        WithLock[] value();
    }
}
