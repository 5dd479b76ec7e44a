package io.coordination.channel;

import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/** Generates corrupted messages and random bytes, deterministically from a seed. */
public final class MessageMutator {

    private static final byte[][] EDGE_CASE_BYTES = {
        {0},
        {0x7F},
        {(byte) 0x80, 0},
        {-1, -1, -1, -1, 0x0F},
        {-1, -1, -1, -1, -1, -1, -1, -1, 0x7F},
        {-1, -1, -1, -1, -1, -1, -1, -1, -1, 1},
        {-1, -1, -1, -1, -1, -1, -1, -1, -1, 2},
        {(byte) 0xED, (byte) 0xA0, (byte) 0x80},
        {(byte) 0xC0, (byte) 0x80},
        {(byte) 0xEF, (byte) 0xBF, (byte) 0xBD},
    };

    private final SplittableRandom random;
    private final List<Body> messages;

    /** @param messages the valid messages to mutate */
    public MessageMutator(long seed, List<Body> messages) {
        this.random = new SplittableRandom(seed);
        this.messages = List.copyOf(messages);
    }

    /** Returns one of the messages with one or more mutations. */
    public Body next() {
        byte[] bytes = randomMessageBytes();
        int mutationCount = 1 + (random.nextInt(3) == 0 ? random.nextInt(6) : 0);
        for (int i = 0; i < mutationCount; i++) {
            bytes = mutate(bytes);
        }
        return Body.of(bytes.length <= Body.LONGEST ? bytes : Arrays.copyOf(bytes, Body.LONGEST));
    }

    private byte[] randomMessageBytes() {
        return messages.get(random.nextInt(messages.size())).bytes();
    }

    private byte[] mutate(byte[] bytes) {
        int position = random.nextInt(bytes.length + 1);
        int end = Math.min(bytes.length, position + random.nextInt(12));
        return switch (random.nextInt(8)) {
            case 0 -> randomBytes(random.nextInt(64));
            case 1 ->
                concat(Arrays.copyOf(bytes, Math.min(9, bytes.length)), randomBytes(random.nextInt(64)), new byte[0]);
            case 2 -> Arrays.copyOf(bytes, position);
            case 3 ->
                concat(
                        Arrays.copyOf(bytes, position),
                        EDGE_CASE_BYTES[random.nextInt(EDGE_CASE_BYTES.length)],
                        tail(bytes, end));
            case 4 -> concat(Arrays.copyOf(bytes, position), tail(bytes, end), new byte[0]);
            case 5 -> concat(Arrays.copyOf(bytes, end), tail(bytes, position), new byte[0]);
            case 6 -> spliceWithOther(bytes, position);
            default -> flipByte(bytes, position);
        };
    }

    /** Replaces the end of the bytes with the end of another message. */
    private byte[] spliceWithOther(byte[] bytes, int position) {
        byte[] other = randomMessageBytes();
        return concat(Arrays.copyOf(bytes, position), tail(other, Math.min(position, other.length)), new byte[0]);
    }

    private byte[] flipByte(byte[] bytes, int position) {
        byte[] mutated = bytes.clone();
        if (position < mutated.length) {
            mutated[position] ^= (byte) (random.nextBoolean() ? 1 << random.nextInt(8) : random.nextInt(256));
        }
        return mutated;
    }

    private byte[] randomBytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private static byte[] tail(byte[] bytes, int begin) {
        return Arrays.copyOfRange(bytes, begin, bytes.length);
    }

    private static byte[] concat(byte[] first, byte[] second, byte[] third) {
        byte[] result = Arrays.copyOf(first, first.length + second.length + third.length);
        System.arraycopy(second, 0, result, first.length, second.length);
        System.arraycopy(third, 0, result, first.length + second.length, third.length);
        return result;
    }
}
