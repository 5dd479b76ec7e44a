package io.coordination.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.core.annotation.AliasFor;

/**
 * A method that is given the messages of a topic, from all instances, in causal order: each after the messages that its publisher had seen.
 *
 * <pre>{@code
 * @CausalListener("seats")
 * void onReserved(SeatReserved reserved) { ... }
 * }</pre>
 *
 * <p>It takes the payload, or a {@link io.coordination.causal.ReceivedMessage} of the payload, or both, and returns nothing. The type of the
 * payload is the one that is declared here, generics included, whatever was published.
 *
 * <p>Returning acknowledges the message. If the method throws, it gets the message again after a pause, and messages that depend on it wait; after {@link
 * #attempts()} it becomes a dead letter. A message may be given again after the method has done its work, if the process ends before that is known:
 * the method must be idempotent, or run {@link #oncePerApplication()}.
 *
 * <p>Each instance is given each message, unless the listener runs once per application. Calls pass through the proxy of the bean, so that {@code @Transactional} and {@link WithLock} work. The
 * bean is looked up for each message: a lazy one is created by the first.
 *
 * <p>An annotation that cannot work (a private or static method, other parameters, a result, a wrong duration, two listeners of one name) stops the
 * application at start-up.
 *
 * <p>Durations are written as {@code 5s}, {@code 100ms} or {@code PT5S}; in texts {@code ${...}} stands for a property. {@code
 * coordination.messages.topics.<topic>} goes before what is said here.
 */
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface CausalListener {

    /** {@return the same as {@link #topic()}} */
    @AliasFor("topic")
    String value() default "";

    /** {@return the topic whose messages the method gets} */
    @AliasFor("value")
    String topic() default "";

    /**
     * {@return what the subscriber is called in logs, meters and the inbox; one of its own within the application, and the same in all instances}
     * Name of the bean, a dot and the name of the method by default.
     */
    String name() default "";

    /** {@return how many messages are handled at once, of those that do not depend on each other; 1 for one after another} */
    int concurrency() default 1;

    /** {@return how often a message is given to the method if that fails, before it becomes a dead letter} */
    int attempts() default 5;

    /** {@return how long one call may take before it is interrupted} It has failed if it then throws. */
    String timeout() default "30s";

    /**
     * {@return whether each instance handles each message once, however often it is killed and started again under the same node id} The method runs in one
     * transaction with the record of handling. Three instances still handle a message three times: see {@link #oncePerApplication()}. Needs a database; see
     * {@link io.coordination.jdbc.JdbcInbox} for what that includes.
     */
    boolean exactlyOnce() default false;

    /**
     * {@return whether one instance handles each message, once for the whole application} The method runs in one transaction with the record of handling. The
     * topic must be durable. Unless they are set, {@link #concurrency()} is 4 on each instance, and 35 {@link #attempts()} take about 15 minutes.
     */
    boolean oncePerApplication() default false;

    /**
     * {@return a SpEL expression over the parameters, such as {@code #order.id}} Only with {@link #oncePerApplication()}. Messages with the same key are handled
     * one at a time, in commit order. Without a key, any message may overtake any other.
     */
    String key() default "";
}
