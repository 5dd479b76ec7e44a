package io.coordination.spring.internal.monitoring;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a text, or a list of texts, in a report that {@link DataFilter} must hide. */
@Target(ElementType.RECORD_COMPONENT)
@Retention(RetentionPolicy.RUNTIME)
public @interface ApplicationData {

    Kind value() default Kind.IDENTIFIER;

    /** Decides what remains of a hidden text. */
    enum Kind {
        /** A key or an id. A placeholder remains. */
        IDENTIFIER,
        /** An optional text, such as a payload. It becomes null. */
        CONTENT,
        /** The class and message of an exception. The class remains. */
        FAILURE,
        /** A sentence of the starter, perhaps followed by a colon and an exception. Only the message is removed. */
        EXPLAINED_FAILURE
    }
}
