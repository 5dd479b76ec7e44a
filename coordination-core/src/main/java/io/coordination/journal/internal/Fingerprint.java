package io.coordination.journal.internal;

import java.util.function.Predicate;

/**
 * Identifies the arguments of a call, without revealing them.
 *
 * @param exact the fingerprint that every release stores and compares
 * @param portable a second one for versions of the application with other fields or parameters; may be empty
 * @param matchesPortable tests whether a stored fingerprint, from another version or another language, stands for the same arguments
 */
public record Fingerprint(String exact, String portable, Predicate<String> matchesPortable) {}
