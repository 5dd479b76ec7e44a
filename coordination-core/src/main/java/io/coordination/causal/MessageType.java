package io.coordination.causal;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Sets the logical name of a payload type, which is the simple name of its class by default. A message carries the
 * names of its class and its supertypes, and they select the listeners that get it. A collection or an array has the
 * names of its elements. No class is loaded by such a name. Two classes of one application that only share their simple
 * name are different types, unless one has this annotation.
 *
 * <pre>{@code
 * @MessageType(formerNames = "Placed")
 * record OrderPlaced(long order) {}
 * }</pre>
 *
 * <p>A name has at most 128 characters, and no comma or control character.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface MessageType {

    /** {@return the name, or an empty string for the simple name of the class} */
    String value() default "";

    /**
     * {@return the names that earlier versions use for this type} Keep them while such versions run, or their messages
     * are stored.
     */
    String[] formerNames() default {};
}
