package io.coordination.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a field of a payload, or of an argument or result of a durable operation, that listeners, rollbacks and
 * repeated calls can do without. The starter then does not report that its value is lost in JSON. The modifier {@code
 * transient} has the same effect.
 *
 * <pre>{@code
 * record Payment(int cents, @Droppable @JsonIgnore String securityCode) {}
 * }</pre>
 *
 * <p>This annotation does not keep a field out of the JSON; Jackson's annotations do that.
 */
@Target(ElementType.FIELD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface Droppable {}
