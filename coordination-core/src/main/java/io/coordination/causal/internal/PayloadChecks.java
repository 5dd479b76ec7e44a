package io.coordination.causal.internal;

import io.coordination.channel.Body;
import io.coordination.work.internal.TypeProblems;
import io.coordination.work.internal.Verification;
import java.lang.reflect.Type;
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

    /** Returns why a listener of this type could not read a payload that has just been written, or null if it can. */
    @Nullable
    String findReadingProblem(Body payload, Type type, String notes);

    TypeProblems findProblems(Type type);

    /**
     * A payload that was read.
     *
     * @param change the field whose value was lost or invented and the remedy, or null if there is none
     * @param hasOtherFields whether the payload and the type each have a field that the other lacks
     */
    record Reading(Object value, @Nullable String change, boolean hasOtherFields) {}
}
