package io.coordination.work.internal;

import org.jspecify.annotations.Nullable;

/**
 * The result of reading a value back after it was written.
 *
 * @param notes what a reader needs besides the bytes, in a form that only the codec knows; may be empty
 * @param loss the part of the value that did not come back unchanged and the remedy, or null if there is none
 * @param isReadable whether the value could be read as its own class
 */
public record Verification(String notes, @Nullable String loss, boolean isReadable) {

    public static final Verification NONE = new Verification("", null, true);
}
