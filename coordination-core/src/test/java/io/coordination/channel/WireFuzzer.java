package io.coordination.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;

/**
 * Verifies that any input is either read as a message that encodes to exactly the same bytes, or rejected with an
 * explanation.
 */
public final class WireFuzzer {

    /** Set {@code -Dwire.inputs} for more inputs, and {@code -Dwire.seed} for different inputs. */
    private static final int INPUT_COUNT = Integer.getInteger("wire.inputs", 30_000);

    private static final long SEED = Long.getLong("wire.seed", 1);

    /**
     * The allocation limit per input byte. For example, a lease that is encoded in nine bytes is decoded into seven
     * objects.
     */
    private static final long MAX_ALLOCATED_PER_BYTE = 64;

    private static final long MAX_ALLOCATED_OVERHEAD = 16 * 1024;

    private final Codec codec;

    public WireFuzzer(Codec codec) {
        this.codec = codec;
    }

    /** Reads a message and writes it back. */
    @FunctionalInterface
    public interface Codec {
        Body roundTrip(Body body) throws MalformedMessageException;
    }

    /** Returns the seed set by {@code -Dwire.seed}. */
    public static long seed() {
        return SEED;
    }

    /** Mutates the given messages in many ways, and verifies that some results are still valid and most are not. */
    public void fuzzWithMutations(List<Body> messages) {
        MessageMutator mutator = new MessageMutator(SEED, messages);
        int accepted = 0;
        for (int i = 0; i < INPUT_COUNT; i++) {
            accepted += isAccepted(mutator.next(), i) ? 1 : 0;
        }
        System.out.printf("wire: %,d mutated messages, of which %,d are valid%n", INPUT_COUNT, accepted);
        assertThat(accepted).as("mutated messages that are still valid").isGreaterThan(INPUT_COUNT / 100);
        assertThat(INPUT_COUNT - accepted)
                .as("mutated messages that are rejected")
                .isGreaterThan(INPUT_COUNT / 2);
    }

    private boolean isAccepted(Body body, int inputIndex) {
        try {
            Body written = codec.roundTrip(body);
            if (!written.equals(body)) {
                fail("Input %d of seed %d: %s is written as %s"
                        .formatted(inputIndex, SEED, WireSampleFiles.hex(body), WireSampleFiles.hex(written)));
            }
            return true;
        } catch (MalformedMessageException malformed) {
            return false;
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError unexpected) {
            return fail("Input %d of seed %d: %s".formatted(inputIndex, SEED, WireSampleFiles.hex(body)), unexpected);
        }
    }

    /**
     * Verifies that each malicious input is rejected with the reason that follows its name, and causes little
     * allocation.
     */
    public void assertMaliciousInputsRejected(Map<String, Body> inputs) {
        inputs.forEach(
                (name, body) -> assertThat(rejectionMessage(body)).as(name).contains(name.split(" -> ", 2)[1]));
        // All classes have been loaded by now, so they do not count as allocations.
        ThreadMXBean threadBean = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        inputs.forEach((name, body) -> {
            long before = threadBean.getCurrentThreadAllocatedBytes();
            rejectionMessage(body);
            assertThat(threadBean.getCurrentThreadAllocatedBytes() - before)
                    .as(name)
                    .isLessThan(MAX_ALLOCATED_OVERHEAD + MAX_ALLOCATED_PER_BYTE * body.length());
        });
    }

    private String rejectionMessage(Body body) {
        try {
            return fail("The input was accepted: " + WireSampleFiles.hex(codec.roundTrip(body)));
        } catch (MalformedMessageException malformed) {
            return String.valueOf(malformed.getMessage());
        }
    }
}
