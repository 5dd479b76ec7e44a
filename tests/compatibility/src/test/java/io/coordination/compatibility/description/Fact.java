package io.coordination.compatibility.description;

/**
 * Something that applications can rely on, written as one line: {@code meter coordination.lock.acquire: tag outcome:
 * busy}.
 *
 * @param subject the item that the fact describes; the last word is its name
 * @param aspect the property of the subject; several facts may differ only in their values
 */
record Fact(String subject, String aspect, String value) implements Comparable<Fact> {

    private static final String SEPARATOR = ": ";

    static Fact parse(String line) {
        String[] parts = line.split(SEPARATOR, 3);
        return new Fact(parts[0], parts[1], parts[2]);
    }

    @Override
    public int compareTo(Fact other) {
        return toString().compareTo(other.toString());
    }

    @Override
    public String toString() {
        return String.join(SEPARATOR, subject, aspect, value);
    }
}
