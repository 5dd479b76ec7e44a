package io.coordination.causal;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * A subscriber in a {@link CausalWalk} (a randomized simulation) that checks each received message against the recorded
 * causal history. It randomly delays, fails, and publishes in reaction to messages.
 */
final class WalkSubscriber implements MessageHandler<Integer>, StateTransfer<BitSet> {

    private static final double REACTION_PROBABILITY = 0.02;

    private final String name;
    private final WalkProcess process;
    private final CausalWalk walk;
    private final HappensBefore history;
    private final SubscriberOptions options;
    private final double failureRate;
    private final SplittableRandom random;

    /**
     * The messages that were handled or became dead letters, in this process or in the process from which its state was
     * restored.
     */
    private final BitSet finishedMessages = new BitSet();

    /** All messages that happened before a message whose handling has started. */
    private final BitSet causalPastOfStarted = new BitSet();

    private final Map<Integer, Integer> attempts = new HashMap<>();
    private int previousMessage = -1;

    WalkSubscriber(String name, WalkProcess process, CausalWalk walk, SubscriberOptions options, double failureRate) {
        this.name = name;
        this.process = process;
        this.walk = walk;
        this.history = walk.history;
        this.options = options;
        this.failureRate = failureRate;
        this.random = walk.random.split();
    }

    Subscriber<Integer> subscriber(String topic) {
        return Subscriber.of(topic, Integer.class, this).withName(name).withOptions(options);
    }

    @Override
    public void handle(ReceivedMessage<Integer> received) throws Exception {
        if (process.isGone()) {
            return;
        }
        int message = received.payload();
        walk.count("calls");
        walk.log(this + " receives " + message + " (" + received.id() + "), attempt " + received.attempt());
        check(!finishedMessages.get(message), message, "although it has already handled it");
        check(!causalPastOfStarted.get(message), message, "after a message that it happened before");
        check(attempts.merge(message, 1, Integer::sum) == received.attempt(), message, "with a wrong attempt number");
        checkOrderToPrevious(received);
        previousMessage = message;
        causalPastOfStarted.or(history.causalPast(message));
        history.recordDelivery(process.self, message);
        if (random.nextDouble() < REACTION_PROBABILITY) {
            process.publish();
        }
        if (random.nextInt(4) == 0) {
            walk.simulateSlowHandler(random.nextInt(20));
        }
        if (process.isGone()) {
            return;
        }
        check(!causalPastOfStarted.get(message), message, "while a later message has already started");
        boolean hasFailed = !walk.isHealed() && random.nextDouble() < failureRate;
        if (!hasFailed || received.attempt() == options.attempts()) {
            finishedMessages.set(message);
            walk.count(hasFailed ? "given up" : "handled");
        }
        if (hasFailed) {
            throw new Exception("Simulated handler failure");
        }
    }

    /**
     * A message that follows the previous one must be reported as such, unless the previous message's publisher is no
     * longer tracked.
     */
    private void checkOrderToPrevious(ReceivedMessage<Integer> received) {
        boolean isAfter = previousMessage >= 0
                && history.causalPast(received.payload()).get(previousMessage)
                && walk.isRunning(history.sender(previousMessage))
                && !walk.mayHaveMissedMessages();
        if (isAfter && options.concurrency() == 1 && received.attempt() == 1) {
            walk.count("relations checked");
            check(
                    received.toPrevious() == ClockOrder.AFTER,
                    received.payload(),
                    "as if it did not come after " + previousMessage);
        }
    }

    private void check(boolean condition, int message, String problem) {
        if (!condition) {
            walk.reportProblem(
                    this + " receives message " + message + " of " + history.sender(message) + " " + problem);
        }
    }

    boolean hasHandled(int message) {
        return finishedMessages.get(message);
    }

    /** Returns a handled message that happened before the given message, or -1 if there is none. */
    int findHandledPredecessor(int message) {
        BitSet handledPredecessors = (BitSet) history.causalPast(message).clone();
        handledPredecessors.and(finishedMessages);
        return handledPredecessors.nextSetBit(0);
    }

    @Override
    public BitSet snapshot() {
        return (BitSet) finishedMessages.clone();
    }

    @Override
    public void restore(BitSet state) {
        if (!process.isGone()) {
            walk.count("taken over");
            walk.log(this + " takes over " + state);
            finishedMessages.or(state);
            history.recordDelivery(process.self, state);
        }
    }

    @Override
    public String toString() {
        return process.self + "." + name;
    }
}
