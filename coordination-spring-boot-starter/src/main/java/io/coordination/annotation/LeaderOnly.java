package io.coordination.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.core.annotation.AliasFor;

/**
 * Runs the annotated method only on the instance that is the leader of a group.
 *
 * <pre>{@code
 * @Scheduled(fixedDelay = 5000)
 * @LeaderOnly("expiry")
 * void expire() { ... }
 * }</pre>
 *
 * <p>On other instances, the call is skipped or fails with {@link io.coordination.election.NotLeaderException}. When
 * this instance loses leadership or is asked to stop, the thread that runs the method is interrupted, and leadership is
 * handed over once the method has returned. Leadership can still be lost while the method is running: the fencing token
 * of {@link io.coordination.lock.DistributedLockManager#current()} is the term, and protects the data in that case. A
 * call during which leadership was lost fails with {@link io.coordination.lock.LeaseLostException}.
 *
 * <p>Advice order: outside {@link WithLock} and {@link AtomicOperation} on the same method, and therefore outside
 * {@code @Transactional}. The method must be synchronous: a return type of {@code CompletionStage}, {@code Mono} or
 * {@code Flux} fails application startup, as does a method that cannot be proxied. A suspending Kotlin function or
 * a {@code Flow} is supported, and is canceled instead of interrupted.
 *
 * <p>A {@code @Retryable} method that has lost leadership after a failed attempt is not skipped, but throws
 * {@code NotLeaderException}. Startup fails if the group differs from a configured one only in case or punctuation.
 */
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface LeaderOnly {

    /** {@return an alias for {@link #group()}} */
    @AliasFor("group")
    String value() default "";

    /** {@return the group} It has the default settings unless {@code coordination.election.groups} has others. */
    @AliasFor("value")
    String group() default "";

    /** {@return what happens on an instance that is not the leader} */
    Elsewhere elsewhere() default Elsewhere.SKIP;

    /**
     * {@return whether the method's JDBC and JPA transactions are fenced, so that a former leader cannot overwrite the
     * work of the next one} Give one value. By default, the setting {@code fenced} of the lock {@code leader} applies,
     * or else {@code coordination.locks.fenced}.
     */
    boolean[] fenced() default {};

    /** The policy for a call on an instance that is not the leader. */
    enum Elsewhere {
        /**
         * The call is skipped. Supported for methods that return void or {@code Optional}; the latter return an empty
         * result.
         */
        SKIP,
        /** The call fails with {@link io.coordination.election.NotLeaderException}, which names the leader. */
        FAIL
    }
}
