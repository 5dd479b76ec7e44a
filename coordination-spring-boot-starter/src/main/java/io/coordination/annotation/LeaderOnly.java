package io.coordination.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.core.annotation.AliasFor;

/**
 * A method that runs on one instance only: on the one that leads a group.
 *
 * <pre>{@code
 * @Scheduled(fixedDelay = 5000)
 * @LeaderOnly("expiry")
 * void expire() { ... }
 * }</pre>
 *
 * <p>Elsewhere the call is skipped, or fails with {@link io.coordination.election.NotLeaderException}. When this instance leads no more, or is to
 * stop, the thread of the method is interrupted; leadership is handed over when the method has returned. It can be lost under the method all the same:
 * the fencing token of {@link io.coordination.lock.DistributedLockManager#current()} is the term, and protects the data then. A call under which
 * leadership was lost ends with {@link io.coordination.lock.LeaseLostException}.
 *
 * <p>Order: around {@link WithLock} and {@link AtomicOperation} of the same method, and thereby around {@code @Transactional}. The method does its
 * work before it returns: one that returns a {@code CompletionStage}, {@code Mono} or {@code Flux} stops the application at start-up, as does an
 * unknown group, or a method that no proxy can intercept. A suspending Kotlin function or a {@code Flow} works, and is cancelled instead of interrupted.
 */
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface LeaderOnly {

    /** {@return the same as {@link #group()}} */
    @AliasFor("group")
    String value() default "";

    /** {@return the group, one of {@code coordination.election.groups}} */
    @AliasFor("value")
    String group() default "";

    /** {@return what happens on an instance that does not lead} */
    Elsewhere elsewhere() default Elsewhere.SKIP;

    /** The policy for a call on an instance that does not lead. */
    enum Elsewhere {
        /** The call is skipped. For methods that return void or {@code Optional}, which is empty then. */
        SKIP,
        /** The call ends with {@link io.coordination.election.NotLeaderException}, which names the leader. */
        FAIL
    }
}
