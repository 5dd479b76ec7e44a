package io.coordination.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;

/** Whatever comes is read as a message that has exactly these bytes, or refused in words; nothing else happens. */
public final class WireFuzz {

    /** More with {@code -Dwire.inputs}, from another {@code -Dwire.seed}. */
    private static final int INPUTS = Integer.getInteger("wire.inputs", 30_000);

    private static final long SEED = Long.getLong("wire.seed", 1);

    /** Of objects for each byte that came: a lease of nine bytes is seven objects. */
    private static final long MOST_ALLOCATED_PER_BYTE = 64;

    private static final long MOST_ALLOCATED_APART = 16 * 1024;

    private final Codec codec;

    public WireFuzz(Codec codec) {
        this.codec = codec;
    }

    /** Reads a message, and writes it again. */
    @FunctionalInterface
    public interface Codec {
        Body again(Body body) throws MalformedMessageException;
    }

    /** From {@code -Dwire.seed}. */
    public static long seed() {
        return SEED;
    }

    /** Of messages like these, damaged in many ways, some are messages and most are not. */
    public void damaged(List<Body> messages) {
        Damage damage = new Damage(SEED, messages);
        int read = 0;
        for (int i = 0; i < INPUTS; i++) {
            read += isRead(damage.next(), i) ? 1 : 0;
        }
        System.out.printf("wire: %,d damaged messages, of which %,d are messages%n", INPUTS, read);
        assertThat(read).as("some damage is not noticed").isGreaterThan(INPUTS / 100);
        assertThat(INPUTS - read).as("most damage is").isGreaterThan(INPUTS / 2);
    }

    private boolean isRead(Body body, int input) {
        try {
            Body written = codec.again(body);
            if (!written.equals(body)) {
                fail("Input %d of seed %d: %s is written as %s"
                        .formatted(input, SEED, WireLines.hex(body), WireLines.hex(written)));
            }
            return true;
        } catch (MalformedMessageException refused) {
            return false;
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError wrong) {
            return fail("Input %d of seed %d: %s".formatted(input, SEED, WireLines.hex(body)), wrong);
        }
    }

    /** Inputs made to do harm are refused for the reason that follows their name, and little is allocated for them. */
    public void nasty(Map<String, Body> inputs) {
        inputs.forEach((name, body) -> assertThat(refusal(body)).as(name).contains(name.split(" -> ", 2)[1]));
        // Classes are loaded by then.
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        inputs.forEach((name, body) -> {
            long before = threads.getCurrentThreadAllocatedBytes();
            refusal(body);
            assertThat(threads.getCurrentThreadAllocatedBytes() - before)
                    .as(name)
                    .isLessThan(MOST_ALLOCATED_APART + MOST_ALLOCATED_PER_BYTE * body.length());
        });
    }

    private String refusal(Body body) {
        try {
            return fail("It was read: " + WireLines.hex(codec.again(body)));
        } catch (MalformedMessageException refused) {
            return String.valueOf(refused.getMessage());
        }
    }
}
