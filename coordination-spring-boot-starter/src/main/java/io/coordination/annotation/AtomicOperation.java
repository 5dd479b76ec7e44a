package io.coordination.annotation;

import io.coordination.operation.OnAbandoned;
import io.coordination.operation.Priority;
import io.coordination.operation.WhenDuplicate;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.core.annotation.AliasFor;

/**
 * A method that runs as an operation: in its turn, for a limited time, and undone if it does not succeed.
 *
 * <pre>{@code
 * @AtomicOperation(name = "charge", id = "#order.id", key = "#order.customer", timeout = "5s", rollback = "refund")
 * @Transactional
 * public Receipt charge(Order order) { ... }
 *
 * @Transactional
 * void refund(Order order, RollbackContext context) { ... }
 * }</pre>
 *
 * <p>Turns are given by the {@link io.coordination.operation.AtomicOperationExecutor} of the application, within this JVM.
 * Together with {@link WithLock} on the same method the operation acquires the lease when its turn comes, and holds it until it
 * is over, rollback included. A lease that is lost meanwhile cancels the operation.
 *
 * <p>Return types: a method that returns a {@code CompletionStage}, {@code CompletableFuture}, {@code Mono} or {@code Flux} keeps
 * its turn until that has completed; all others keep it until they return. {@code Mono} and {@code Flux} are an operation of
 * their own for each subscription, without blocking; all others wait for their turn on the calling thread and run there. A
 * cancelled future or subscription cancels the operation. Inside the method the operation is reached by {@link
 * io.coordination.operation.AtomicOperationExecutor#current()}, in a {@code Mono} or {@code Flux} as the value of the key {@code
 * OperationContext.class} in the Reactor context. A suspending Kotlin function or a {@code Flow} waits without a thread, and the operation follows
 * its coroutine across threads.
 *
 * <p>A call from within another operation runs within the turn of that one. If it succeeds and the outer one fails later, it is
 * rolled back then.
 *
 * <p>The caller gets what the method throws, after the rollback. {@link
 * io.coordination.operation.OperationTimeoutException}, {@link io.coordination.operation.OperationCancelledException}, {@link
 * io.coordination.operation.OperationRejectedException} and {@link io.coordination.operation.DependencyFailedException} say that
 * the operation did not end, or not begin. A method that runs on the calling thread and does not heed the interrupt of a time-out
 * delays its caller.
 *
 * <p>Order: as that of {@link WithLock}. A transaction of the same method has completed before success is told or operations
 * begin that depend on it; the rollback runs after it, in a transaction of its own if it has one. In a transaction of the caller the
 * key is held until that has ended, and the rollback runs afterwards, also if only the transaction was rolled back. Each call that {@code @Async}
 * passes on is an operation on the thread that runs it, each attempt of {@code @Retryable} is one of its own.
 *
 * <p>An annotation that cannot work (a private, static or final method, an unreadable expression, a wrong duration, an unknown name or a circle
 * in {@link #dependsOn()}, a rollback method that does not fit) stops the application at start-up. A call from within the same
 * object does not pass through the proxy.
 *
 * <p>Durations are written as {@code 5s}, {@code 100ms} or {@code PT5S}; in texts {@code ${...}} stands for a property. An attribute that is not
 * given here is as the executor has it by default.
 */
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface AtomicOperation {

    /** The order of the advice, that of {@link WithLock}. */
    int ORDER = WithLock.ORDER;

    /** {@return the same as {@link #name()}} */
    @AliasFor("name")
    String value() default "";

    /**
     * {@return what kind of operation it is, for people and meters, and for {@link #dependsOn()}} Taken literally. Simple name of the class, a dot
     * and the name of the method by default.
     */
    @AliasFor("value")
    String name() default "";

    /**
     * {@return a SpEL expression over the arguments that says which operation of this name a call is} Its id is then the name, a colon, and this
     * value; while an operation of an id is not over, {@link #whenDuplicate()} decides about others. Without it each call has an id of its own. Its
     * value must not be null, blank, a collection or an array, and the name must not contain a colon.
     */
    String id() default "";

    /**
     * {@return a SpEL expression over the arguments: operations whose values are the same never overlap, whatever their names} Its value must not be
     * null, blank, a collection or an array.
     */
    String key() default "";

    /**
     * {@return the operations that have to succeed first} A name of annotated operations stands for the one whose {@link #id()} has the same value as that of this
     * one; both need one. A text with a {@code #} is a SpEL expression for the id of an operation, or for several, as the executor knows them.
     */
    String[] dependsOn() default {};

    /**
     * {@return the name of a method of the same class, or of one above, that undoes what this one does} It takes the arguments of this one, or these
     * and at the end a {@link io.coordination.operation.RollbackContext} or a {@code Throwable}, or only a {@code RollbackContext}, or nothing. If it
     * returns a {@code CompletionStage}, {@code Mono} or {@code Flux}, its completion is awaited. It may be tried several times. A method that the
     * proxy of the bean has is called by way of it, with whatever advice it has.
     */
    String rollback() default "";

    /** {@return how urgent it is; one value, or none for not given} */
    Priority[] priority() default {};

    /** {@return how long the method may take, from its turn; {@code none} for no limit} */
    String timeout() default "";

    /** {@return how long the turn may take to come, dependencies included; {@code none} for no limit} */
    String queueTimeout() default "";

    /** {@return how long all may take, from the call to the end of the method; {@code none} for no limit} */
    String deadline() default "";

    /** {@return how often a method that threw is tried again, in the same turn and before anything is undone; -1 for not given} */
    int retries() default -1;

    /** {@return the pause before the first retry, doubled before each further one} */
    String retryBackoff() default "";

    /** {@return how long the rollback may take, with all its attempts} */
    String rollbackTimeout() default "";

    /** {@return how often a rollback that throws is tried in all; -1 for not given} */
    int rollbackAttempts() default -1;

    /** {@return whether a thread that runs the method is interrupted when the method is to end; one value, or none for not given} */
    boolean[] interrupt() default {};

    /** {@return how long a method that is to end may take to leave before it counts as abandoned} */
    String cancelGrace() default "";

    /** {@return what then happens to its turn; one value, or none for not given} */
    OnAbandoned[] onAbandoned() default {};

    /** {@return what happens if the {@link #id()} is that of an operation that is not over; one value, or none for not given} */
    WhenDuplicate[] whenDuplicate() default {};

    /**
     * {@return whether the operation is also undone if its instance dies} It is written to a journal in the application's database before the method
     * runs, and needs a {@link #name()}. Another instance then calls the rollback with the arguments from the journal. With an {@link #id()}, a later
     * call on any instance gets the stored result.
     */
    boolean durable() default false;

    /** {@return the names under which earlier versions of the application have stored this durable operation} */
    String[] formerNames() default {};
}
