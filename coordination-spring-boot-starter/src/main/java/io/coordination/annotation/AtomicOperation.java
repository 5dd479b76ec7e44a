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
 * Runs the annotated method as an operation: it waits for its turn, runs with a timeout, and is rolled back if it does
 * not succeed. <b>It excludes other calls only with a {@link #key()} or a {@link WithLock}.</b>
 *
 * <pre>{@code
 * @AtomicOperation(name = "charge", key = "#orderId", timeout = "5s", rollback = "refund")
 * @Transactional
 * public Receipt charge(long orderId, UUID paymentId) { ... }
 *
 * @Transactional
 * void refund(long orderId, UUID paymentId) { ... } // only this payment
 * }</pre>
 *
 * <p>Operations are scheduled by the {@link io.coordination.operation.AtomicOperationExecutor} of the application,
 * within this JVM. If the method also has {@link WithLock}, the operation acquires the lease when it starts and holds
 * it until it has finished, including any rollback. Losing the lease cancels the operation.
 *
 * <p>Return types: a method that returns a {@code CompletionStage}, {@code CompletableFuture}, {@code Mono} or
 * {@code Flux} keeps its execution slot until the result completes; other methods keep it until they return. Each
 * subscription to a {@code Mono} or {@code Flux} is a separate operation that waits without blocking; other methods
 * wait and run on the calling thread. Canceling the future or subscription cancels the operation. Inside the method,
 * the operation is available from {@link io.coordination.operation.AtomicOperationExecutor#current()}, or, for a
 * {@code Mono} or {@code Flux}, under the key {@code OperationContext.class} in the Reactor context. A suspending
 * Kotlin function or a {@code Flow} waits without blocking a thread, and the operation follows its coroutine across
 * threads. A {@code Flux} passes its values on at once, so it cannot have {@link #retries()} or join a duplicate. A
 * plain {@code Future} and other publishers are refused.
 *
 * <p>A call from within another operation shares the execution slot of the outer operation. If the nested operation
 * succeeds and the outer operation later fails, both are rolled back.
 *
 * <p>An exception thrown by the method reaches the caller after the rollback. {@link
 * io.coordination.operation.OperationTimeoutException}, {@link io.coordination.operation.OperationCancelledException},
 * {@link io.coordination.operation.OperationRejectedException} and {@link
 * io.coordination.operation.DependencyFailedException} indicate that the operation did not complete or did not start. A
 * method that runs on the calling thread and ignores the interrupt caused by a timeout delays its caller.
 *
 * <p>Advice order: the same as for {@link WithLock}. A transaction declared on the same method completes before success
 * is reported or dependent operations start. The rollback method runs after that transaction, in a separate transaction
 * if it declares one. If the caller has a transaction, the key is held until that transaction ends and the rollback
 * runs afterwards, even if only the transaction was rolled back. With {@code @Async}, each call is an operation on the
 * thread that executes it. With {@code @Retryable}, each attempt is a separate operation.
 *
 * <p>An invalid declaration (a private, static or final method, a malformed expression or duration, an unknown name or
 * a cycle in {@link #dependsOn()}, an incompatible rollback method) fails application startup. Self-invocation bypasses
 * the proxy. The annotation also works on interfaces and in composed annotations.
 *
 * <p>Durations are written as {@code 5s}, {@code 100ms} or {@code PT5S}. String attributes support {@code ${...}}
 * property placeholders. Attributes that are not set use the executor's defaults.
 */
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface AtomicOperation {

    /** The order of the advice, which is the same as for {@link WithLock}. */
    int ORDER = WithLock.ORDER;

    /** {@return an alias for {@link #name()}} */
    @AliasFor("name")
    String value() default "";

    /**
     * {@return the name of the operation, used for display, in meters and in {@link #dependsOn()}} It is a literal, not
     * an expression. Defaults to the simple class name, a dot and the method name.
     */
    @AliasFor("value")
    String name() default "";

    /**
     * {@return a SpEL expression over the arguments that identifies a call among the operations with this name} The
     * operation id is the name, a colon and this value. While an operation is unfinished, {@link #whenDuplicate()}
     * determines how other calls with its id are handled. By default, each call has a unique id. The value must not be
     * null, blank, a collection or an array, and the name must not contain a colon.
     */
    String id() default "";

    /**
     * {@return a SpEL expression over the arguments that yields the key; operations with the same key never overlap,
     * regardless of their names} <b>A key covers only one instance.</b> Add {@link WithLock} to exclude the others.
     * The value must not be null, blank, a collection or an array.
     */
    String key() default "";

    /**
     * {@return the operations that must succeed first} The name of an annotated operation refers to the call whose
     * {@link #id()} has the same value as this operation's, so both must declare an id. An entry that contains
     * {@code #} is a SpEL expression that yields one or more operation ids as known to the executor. The success of a
     * durable operation counts on every instance, for its tenant and until its retention is over.
     */
    String[] dependsOn() default {};

    /**
     * {@return the name of a method in the same class or a superclass that undoes the work of the annotated method} The
     * rollback method takes the same arguments (optionally followed by a
     * {@link io.coordination.operation.RollbackContext} or a {@code Throwable}), only a {@code RollbackContext}, or no
     * arguments. If it returns a {@code CompletionStage}, {@code Mono} or {@code Flux}, its completion is awaited. It
     * may be attempted several times. If the bean's proxy exposes the method, it is called through the proxy, so its
     * advice applies. Exactly one method of that name must have such parameters.
     */
    String rollback() default "";

    /**
     * {@return the exceptions, including their subclasses, with which the method says that it has left nothing to undo}
     * Its rollback then does not run, also not after a crash. Nested operations that have succeeded are still undone,
     * and its transaction is not affected. See {@link io.coordination.operation.Operation#noRollbackFor}.
     */
    Class<? extends Throwable>[] noRollbackFor() default {};

    /** {@return the priority; a single value, or empty for the default} */
    Priority[] priority() default {};

    /**
     * {@return the maximum execution time, measured from when the operation gets its execution slot; {@code none} for
     * no limit}
     */
    String timeout() default "";

    /**
     * {@return the maximum time to wait for an execution slot, including the wait for dependencies; {@code none} for no
     * limit}
     */
    String queueTimeout() default "";

    /** {@return the maximum total time from the call to the end of the method; {@code none} for no limit} */
    String deadline() default "";

    /**
     * {@return how many times a failed method is retried, without releasing the execution slot and before any rollback;
     * -1 for the default}
     */
    int retries() default -1;

    /** {@return the delay before the first retry, which doubles with each subsequent retry} */
    String retryBackoff() default "";

    /** {@return the maximum duration of the rollback, including all attempts} */
    String rollbackTimeout() default "";

    /** {@return the maximum number of attempts for a failing rollback; -1 for the default} */
    int rollbackAttempts() default -1;

    /**
     * {@return whether the thread that runs the method is interrupted when the operation is asked to stop; a single
     * value, or empty for the default}
     */
    boolean[] interrupt() default {};

    /** {@return how long the method may keep running after being asked to stop before it is considered abandoned} */
    String cancelGrace() default "";

    /** {@return what happens to the execution slot of an abandoned method; a single value, or empty for the default} */
    OnAbandoned[] onAbandoned() default {};

    /**
     * {@return what happens if an unfinished operation has the same {@link #id()}; a single value, or empty for the
     * default}
     */
    WhenDuplicate[] whenDuplicate() default {};

    /**
     * {@return whether the operation is also rolled back if its instance crashes} A durable operation is written to a
     * journal in the application's database before the method runs, and requires a {@link #name()}. After a crash,
     * another instance calls the rollback method with the arguments from the journal. If {@link #id()} is set, a later
     * call on any instance returns the stored result.
     */
    boolean durable() default false;

    /** {@return the names under which earlier versions of the application have stored this durable operation} */
    String[] formerNames() default {};
}
