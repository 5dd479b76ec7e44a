package io.coordination.lock;

import java.util.Objects;

/**
 * One of the permits of a lock. Each permit is a separate resource, with its own lease and fencing tokens. Number zero
 * is the lock itself, so a caller that acquires the lock without permits uses up one of them.
 *
 * @param number the permit number, from 0 to {@code limit - 1}
 * @param limit the number of permits that the lock has
 */
public record Permit(Resource lock, int number, int limit) {

    /** Separates the lock key from the permit number in the key of a permit. */
    public static final String SEPARATOR = "#permit-";

    public Permit {
        Objects.requireNonNull(lock, "lock");
        if (number < 0 || number >= limit) {
            throw new IllegalArgumentException(
                    "The number of a permit must be from 0 to " + (limit - 1) + ", but was " + number + ".");
        }
    }

    static void requireSpaceForSuffix(Resource lock, int limit) {
        int maxLength = Resource.LONGEST - (SEPARATOR + (limit - 1)).length();
        if (lock.name().length() + lock.key().length() > maxLength) {
            throw new IllegalArgumentException("The name and the key of a lock with " + limit
                    + " permits must have at most " + maxLength + " characters together, but those of " + lock
                    + " are longer. Use a shorter key, such as an id.");
        }
    }

    /** {@return the resource that represents this permit} */
    public Resource resource() {
        return number == 0 ? lock : Resource.of(lock.name(), lock.key() + SEPARATOR + number);
    }

    /** Returns the permit that is the given number of steps after this one, wrapping around to zero. */
    public Permit plus(int steps) {
        return withNumber((number + steps) % limit);
    }

    public Permit withNumber(int value) {
        return new Permit(lock, value, limit);
    }
}
