package io.coordination.causal.internal;

import io.coordination.channel.Body;
import io.coordination.work.internal.Verification;
import java.lang.reflect.Type;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the parts of a payload that a codec loses or invents. Thread-safe. */
public interface PayloadChecks {

    /** Reads a payload back that has just been written, and compares the two objects. */
    Verification verify(Object payload, byte[] written);

    /**
     * Reads a payload, and compares the result with the bytes.
     *
     * @param notes the {@link Verification#notes} of the publisher
     * @throws IncompatibleValueException if the payload cannot be read as the type
     */
    Reading read(Body payload, Type type, String notes) throws Exception;

    /** Reads a payload with null or zero in place of the parts that cannot be read. */
    Object readPartially(Body payload, Type type) throws Exception;

    /** Returns the reasons why values of a declared type would not arrive unchanged, each with its remedy. */
    List<String> findProblems(Type type);

    /**
     * A payload that was read.
     *
     * @param change the field whose value was lost or invented and the remedy, or null if there is none
     * @param hasOtherFields whether the payload and the type each have a field that the other lacks
     */
    record Reading(Object value, @Nullable String change, boolean hasOtherFields) {}
}
