package io.coordination.lock;

import org.jspecify.annotations.Nullable;

/** Formats store responses as comparable strings. Durations are omitted, because the virtual-time tests cover them. */
final class StoreResponses {

    static final String NOT_HELD = "not held";
    static final String RELEASED = "released";

    private StoreResponses() {}

    static String granted(long tokenBase, boolean othersMayWait) {
        return "granted, base " + tokenBase + (othersMayWait ? ", others wait" : "");
    }

    static String busy(@Nullable Integer holder) {
        return holder == null ? "busy, free but reserved for another ticket" : "busy, held by " + holder;
    }

    static String renewed(boolean othersMayWait) {
        return "renewed" + (othersMayWait ? ", others wait" : "");
    }
}
