package io.coordination.causal;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * A subscriber that checks what it is given against the history. It takes its time, fails, and publishes because of what it was
 * given.
 */
final class WalkReader implements MessageHandler<Integer>, StateTransfer<BitSet> {

    private static final double REACTS = 0.02;

    private final String name;
    private final WalkProcess process;
    private final CausalWalk walk;
    private final HappensBefore history;
    private final SubscriberOptions options;
    private final double failing;
    private final SplittableRandom random;

    /** Handled or given up, by this process or by the one whose state was taken over. */
    private final BitSet done = new BitSet();

    /** Everything that happened before something that was begun. */
    private final BitSet pastOfBegun = new BitSet();

    private final Map<Integer, Integer> attempts = new HashMap<>();
    private int previous = -1;

    WalkReader(String name, WalkProcess process, CausalWalk walk, SubscriberOptions options, double failing) {
        this.name = name;
        this.process = process;
        this.walk = walk;
        this.history = walk.history;
        this.options = options;
        this.failing = failing;
        this.random = walk.random.split();
    }

    Subscriber<Integer> of(String topic) {
        return Subscriber.of(topic, Integer.class, this).withName(name).withOptions(options);
    }

    @Override
    public void handle(ReceivedMessage<Integer> received) throws Exception {
        if (process.isGone()) {
            return;
        }
        int message = received.payload();
        walk.count("calls");
        walk.say(this + " is given " + message + " (" + received.id() + "), attempt " + received.attempt());
        check(!done.get(message), message, "that it has handled");
        check(!pastOfBegun.get(message), message, "after one that it happened before");
        check(attempts.merge(message, 1, Integer::sum) == received.attempt(), message, "with a wrong attempt");
        checkRelation(received);
        previous = message;
        pastOfBegun.or(history.past(message));
        history.learns(process.self, message);
        if (random.nextDouble() < REACTS) {
            process.publish();
        }
        if (random.nextInt(4) == 0) {
            walk.linger(random.nextInt(20));
        }
        if (process.isGone()) {
            return;
        }
        check(!pastOfBegun.get(message), message, "while one that comes after it is begun");
        boolean hasFailed = !walk.isHealed() && random.nextDouble() < failing;
        if (!hasFailed || received.attempt() == options.attempts()) {
            done.set(message);
            walk.count(hasFailed ? "given up" : "handled");
        }
        if (hasFailed) {
            throw new Exception("It fails");
        }
    }

    /** One that comes after another one is said to, unless the other's publisher was forgotten. */
    private void checkRelation(ReceivedMessage<Integer> received) {
        boolean isAfter = previous >= 0
                && history.past(received.payload()).get(previous)
                && walk.isRunning(history.sender(previous))
                && !walk.wasAnybodyAway();
        if (isAfter && options.concurrency() == 1 && received.attempt() == 1) {
            walk.count("relations checked");
            check(
                    received.toPrevious() == ClockOrder.AFTER,
                    received.payload(),
                    "as if it did not come after " + previous);
        }
    }

    private void check(boolean isRight, int message, String problem) {
        if (!isRight) {
            walk.problem(this + " is given message " + message + " of " + history.sender(message) + " " + problem);
        }
    }

    boolean hasHandled(int message) {
        return done.get(message);
    }

    /** Something that happened before a message, and was handled although that one is not; -1 if there is nothing. */
    int handledBefore(int message) {
        BitSet both = (BitSet) history.past(message).clone();
        both.and(done);
        return both.nextSetBit(0);
    }

    @Override
    public BitSet snapshot() {
        return (BitSet) done.clone();
    }

    @Override
    public void restore(BitSet state) {
        if (!process.isGone()) {
            walk.count("taken over");
            walk.say(this + " takes over " + state);
            done.or(state);
            history.learns(process.self, state);
        }
    }

    @Override
    public String toString() {
        return process.self + "." + name;
    }
}
