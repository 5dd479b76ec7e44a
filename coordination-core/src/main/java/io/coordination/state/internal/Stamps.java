package io.coordination.state.internal;

import io.coordination.runtime.SecureNonces;
import io.coordination.state.StoredState;

/** The random part of the ids of writes. Its beginning stays the same until the entity is removed. */
public final class Stamps {

    /** Together with the digest of a state, an id is as long as in release 0.1. */
    public static final int RANDOM_CHARACTERS = 20;

    /** Begins the part that identifies the entity. The ids of earlier releases lack that part. */
    private static final String ENTITY_MARK = ".";

    private static final int ENTITY_CHARACTERS = 8;
    private static final SecureNonces NONCES = new SecureNonces();

    private Stamps() {}

    /** @param stamp the stamp that the write replaces; empty for a new entity */
    public static String nextNonce(String stamp) {
        String random = NONCES.get().substring(0, RANDOM_CHARACTERS);
        String prefix = prefixOf(stamp.isEmpty() ? ENTITY_MARK + random : stamp);
        return prefix + random.substring(prefix.length());
    }

    /** False if the entity with the earlier stamp was removed, even if another one has its key now. */
    public static boolean isSameEntity(String earlier, String later) {
        return earlier.isEmpty() || !later.isEmpty() && earlier.startsWith(prefixOf(later));
    }

    /** False for an initial state that was never started, because the id of its change has no random part. */
    public static boolean hasBegun(StoredState stay) {
        return stay.transition().length() > RANDOM_CHARACTERS;
    }

    private static String prefixOf(String stamp) {
        return stamp.startsWith(ENTITY_MARK) ? stamp.substring(0, ENTITY_CHARACTERS) : "";
    }
}
