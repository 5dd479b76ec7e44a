package io.coordination.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.core.annotation.AliasFor;

/**
 * Marks a method that receives the messages of a topic from all instances in causal order: each message is delivered
 * after the messages that its publisher had seen.
 *
 * <pre>{@code
 * @CausalListener("seats")
 * void onReserved(SeatReserved reserved) { ... }
 * }</pre>
 *
 * <p>The method takes the payload, or a {@link io.coordination.causal.ReceivedMessage} of the payload, or both, and
 * returns void. The payload is read as the declared parameter type, including generics. The {@linkplain
 * io.coordination.causal.MessageType name of that type} selects the messages that the method gets.
 *
 * <p>Returning acknowledges the message. If the method throws, the message is redelivered after a delay, and dependent
 * messages wait. Once the {@link #attempts()} are exhausted, the message becomes a dead letter. A handled message may
 * also be redelivered if the process exits before the acknowledgment is recorded, so the method must be idempotent or
 * use {@link #oncePerApplication()}.
 *
 * <p>Every instance receives every message, unless the listener runs once per application. Calls go through the bean's
 * proxy, so {@code @Transactional} and {@link WithLock} work. The bean is looked up for each message, so a lazy bean is
 * created when the first message arrives. Its {@code @Bean} method must declare the listener's class, not an interface.
 *
 * <p>Listeners start before the web server, and keep the JVM alive until the context closes. They run on threads named
 * {@code coordination-messages-<n>}, or on virtual threads.
 *
 * <p>An invalid declaration (a private or static method, unsupported parameters, a return value, a malformed duration,
 * a duplicate listener name) fails application startup.
 *
 * <p>Durations are written as {@code 5s}, {@code 100ms} or {@code PT5S}. String attributes support {@code ${...}}
 * property placeholders. {@code coordination.messages.topics.<topic>} takes precedence over the attributes.
 */
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface CausalListener {

    /** {@return an alias for {@link #topic()}} */
    @AliasFor("topic")
    String value() default "";

    /** {@return the topic to listen to} */
    @AliasFor("value")
    String topic() default "";

    /**
     * {@return the name of the listener in logs, meters and the inbox; must be unique within the application and the
     * same on all instances} Defaults to the bean name, a dot and the method name.
     */
    String name() default "";

    /**
     * {@return the maximum number of independent messages that are handled concurrently; 1 unless it is set} On a
     * durable topic, it applies only with {@link #oncePerApplication()}.
     */
    int concurrency() default -1;

    /**
     * {@return the maximum number of delivery attempts before a message becomes a dead letter} Unless it is set,
     * {@code coordination.messages.attempts} applies.
     */
    int attempts() default -1;

    /**
     * {@return how long a single call may run before it is interrupted} The call counts as failed if it then throws.
     */
    String timeout() default "30s";

    /**
     * {@return whether each instance handles each message exactly once, even if it is killed and restarted with the
     * same node id} The method runs in the same transaction that records the message as handled. Three instances still
     * handle a message three times: see {@link #oncePerApplication()}. Requires a database; see
     * {@link io.coordination.jdbc.JdbcInbox} for details. With several data sources or transaction managers, make one
     * primary, or define a {@code JdbcInbox} bean.
     */
    boolean exactlyOnce() default false;

    /**
     * {@return whether each message is handled once for the whole application, by a single instance} The method runs in
     * the same transaction that records the message as handled. The listener makes its topic durable. In this mode,
     * {@link #concurrency()} defaults to 4 per instance and {@link #attempts()} defaults to 35, which take about 15
     * minutes.
     */
    boolean oncePerApplication() default false;

    /**
     * {@return a SpEL expression over the parameters, such as {@code #order.id}} Requires
     * {@link #oncePerApplication()}. Messages with the same key are handled one at a time, in commit order. Without a
     * key, any message may overtake any other.
     */
    String key() default "";
}
