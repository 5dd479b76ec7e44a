package io.coordination.lock;

/**
 * A number that increases with every grant of a resource. Send it with each write. A resource that rejects tokens lower
 * than the highest it has seen is safe from holders that have not noticed that their lease has ended.
 *
 * <p>The upper 53 bits are the fencing token base, which the store issues with the grant. The lower 10 bits count the
 * handovers within the grant. In JSON, a token is a string, because JavaScript numbers hold only 53 bits.
 *
 * <p>Source: M. Kleppmann, "How to do distributed locking", 2016.
 */
public record FencingToken(long value) implements Comparable<FencingToken> {

    /**
     * The size of the block of tokens that one grant from the store covers: its own token and those of its handovers.
     */
    public static final int BLOCK = 1024;

    public FencingToken {
        if (value <= 0) {
            throw new IllegalArgumentException("A fencing token must be positive, but was " + value + ".");
        }
    }

    static FencingToken of(long base, int handOverCount) {
        return new FencingToken(Math.addExact(Math.multiplyExact(base, BLOCK), handOverCount));
    }

    @Override
    public int compareTo(FencingToken other) {
        return Long.compare(value, other.value);
    }

    @Override
    public String toString() {
        return Long.toString(value);
    }
}
