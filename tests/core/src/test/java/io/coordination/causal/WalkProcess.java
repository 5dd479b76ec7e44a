package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.channel.SimulatedLinks;
import io.coordination.time.Scheduler;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** One process of an instance in a {@link CausalWalk}, a randomized simulation of messaging. */
final class WalkProcess implements MessageObserver {

    private static final long JOIN_PROPAGATION_NANOS = 3_000_000_000L;
    private static final List<String> TOPICS = List.of("orders", "prices");

    final ProcessId self;
    final SimulatedLinks.Endpoint endpoint;
    final CrossInstanceSynchronizer synchronizer;
    private final CausalWalk walk;
    private final HappensBefore history;
    private final SplittableRandom random;
    private final WalkSubscriber orderSubscriber;
    private final WalkSubscriber priceSubscriber;
    private boolean isGone;

    /** Messages from this index on must be delivered, unless this process is notified that they were skipped. */
    private int firstMessageAfterJoin = Integer.MAX_VALUE;

    /** The messages that were reported as skipped because other processes have handled them. */
    private final BitSet skipped = new BitSet();

    /** The messages that were reported as skipped because no process has them. */
    private final BitSet lost = new BitSet();

    /** The number of times this process has joined. */
    int joinCount;

    private long joinedAt;
    private MessagesStatus statusWhenFrozen;

    /**
     * The messages that are being published, innermost first: a handler may publish while another message is being
     * published.
     */
    private final Deque<Integer> publishing = new ArrayDeque<>();

    /** The messages that were published before this process joined. */
    private final Deque<Integer> deferred = new ArrayDeque<>();

    WalkProcess(ProcessId self, SimulatedLinks.Endpoint endpoint, CausalWalk walk) {
        this.self = self;
        this.endpoint = endpoint;
        this.walk = walk;
        this.history = walk.history;
        this.random = walk.random.split();
        SplittableRandom delayRandom = walk.random.split();
        SynchronizerBuilder builder = new SynchronizerBuilder(self, new WalkCodec(walk))
                .channel(endpoint)
                .timeSource(walk.time)
                .scheduler(schedulerWhileAlive())
                .settings(walk.settings)
                .farewell(Duration.ZERO)
                .workers(task -> run(task, delayRandom.nextLong(walk.maxHandlerNanos)))
                .observer(this);
        this.synchronizer = builder.build();
        this.orderSubscriber = new WalkSubscriber("orders", this, walk, walk.options.get(0), walk.failureRate);
        this.priceSubscriber = new WalkSubscriber("prices", this, walk, walk.options.get(1), walk.failureRate);
    }

    void start() {
        CrossInstanceSynchronizer.Subscription orderSubscription =
                synchronizer.subscribe(orderSubscriber.subscriber(TOPICS.get(0)));
        CrossInstanceSynchronizer.Subscription priceSubscription = synchronizer.subscribe(
                priceSubscriber.subscriber(TOPICS.get(1)).withTransfer(BitSet.class, priceSubscriber));
        if (walk.hasInboxes()) {
            CrossInstanceSynchronizer.Subscription inboxSubscription =
                    synchronizer.subscribe(Instances.subscriberWithInbox());
        }
        synchronizer.start();
    }

    void markGone() {
        isGone = true;
    }

    /**
     * Freezes the process. If the other processes do not know yet that it has joined, they learn it only after the
     * freeze.
     */
    void freeze(Duration duration) {
        joinedAt = isKnownAsJoined() ? joinedAt : walk.time.now().nanos() + duration.toNanos();
        statusWhenFrozen = status();
        endpoint.freeze(duration);
    }

    boolean isGone() {
        return isGone;
    }

    /** Returns a scheduler that runs no tasks after this process has crashed. */
    private Scheduler schedulerWhileAlive() {
        return new Scheduler() {
            @Override
            public Scheduled at(long nanos, Runnable task) {
                return endpoint.at(nanos, () -> {
                    if (!isGone) {
                        task.run();
                    }
                });
            }

            @Override
            public void close() {}
        };
    }

    /** Runs worker tasks after a delay, but completes stages that wait for a confirmation immediately. */
    private void run(Runnable task, long delay) {
        if (task instanceof CompletableFuture.AsynchronousCompletionTask) {
            task.run();
        } else {
            schedulerWhileAlive().at(walk.time.now().nanos() + delay, task);
        }
    }

    boolean publish() {
        String topic = TOPICS.get(random.nextInt(TOPICS.size()));
        Guarantee guarantee = random.nextInt(4) > 0
                ? Guarantee.ACCEPTED
                : random.nextBoolean() ? Guarantee.DELIVERED : Guarantee.HANDLED;
        int message = history.recordPublished(self, topic, walk.time.now().nanos());
        ConfirmationChecker confirmation = new ConfirmationChecker(walk, this, message, guarantee);
        publishing.push(message);
        try {
            CompletionStage<MessageId> confirmed = synchronizer.publish(
                    topic,
                    message,
                    PublishOptions.defaults().withWaitAtMost(Duration.ZERO).withGuarantee(guarantee));
            if (publishing.contains(message)) {
                history.markDeferred(message);
                deferred.add(message);
                walk.count("kept");
            }
            walk.count("published");
            walk.log(self + " publishes " + message + " to " + topic + ", " + guarantee);
            if (guarantee != Guarantee.ACCEPTED) {
                CompletionStage<MessageId> unused = confirmed.whenComplete(confirmation::onCompletion);
            }
            return true;
        } catch (MessageRefusedException refused) {
            history.removeRejected(message);
            walk.count("refused " + refused.reason());
            return false;
        } finally {
            publishing.remove(message);
        }
    }

    /** Returns whether this process has joined, and the other processes know that. */
    boolean isKnownAsJoined() {
        return isJoined() && walk.time.now().nanos() - joinedAt > JOIN_PROPAGATION_NANOS;
    }

    /**
     * Returns the current status, or the last status before the freeze, because reading the status would make a frozen
     * process run a step.
     */
    private MessagesStatus status() {
        return endpoint.isFrozen() ? statusWhenFrozen : synchronizer.status();
    }

    boolean isJoined() {
        return status().state() == MessagesStatus.State.JOINED;
    }

    /** Returns whether this process had joined when the message was published. */
    boolean wasJoinedAt(int message) {
        return message >= firstMessageAfterJoin;
    }

    private WalkSubscriber subscriberFor(int message) {
        return history.topic(message).equals(TOPICS.get(0)) ? orderSubscriber : priceSubscriber;
    }

    boolean hasHandled(int message) {
        return subscriberFor(message).hasHandled(message);
    }

    boolean hasReceived(MessageId id) {
        return status().clock().get(id.sender().toString()) >= id.number();
    }

    boolean hasSkipped(int message) {
        return subscriberFor(message) == orderSubscriber && skipped.get(message);
    }

    boolean hasLost(int message) {
        return lost.get(message);
    }

    /**
     * Returns a handled predecessor of the message, or -1. A process that has received a message must also receive its
     * successors.
     */
    int findHandledPredecessor(int message) {
        return joinCount > 1 ? -1 : subscriberFor(message).findHandledPredecessor(message);
    }

    // ---- observer callbacks

    @Override
    public void published(String topic, MessageId id, int bytes) {
        Integer message = deferred.poll();
        if (message != null) {
            history.publishDeferred(message, walk.time.now().nanos());
        } else {
            message = publishing.pop();
        }
        history.assignId(id, message);
    }

    @Override
    public void joined() {
        walk.log(self + " has joined");
        walk.count("joins");
        joinCount++;
        joinedAt = walk.time.now().nanos();
        firstMessageAfterJoin = Math.min(firstMessageAfterJoin, history.messageCount());
    }

    @Override
    public void skipped(MessagesSkipped range) {
        walk.log(self + " skips " + range);
        walk.count(range.handledByOthers() ? "skipped" : "lost with their sender");
        for (long number = range.first(); number <= range.last(); number++) {
            Integer message = history.numberOf(new MessageId(range.sender(), number));
            if (message == null) {
                walk.reportProblem(self + " skips a message that does not exist: " + range.sender() + "#" + number);
                return;
            }
            (range.handledByOthers() ? skipped : lost).set(message);
            boolean isHandledElsewhere = subscriberFor(message) == orderSubscriber
                    && walk.running().stream().anyMatch(process -> process.hasHandled(message));
            if (isHandledElsewhere && isKnownAsJoined() && !walk.mayHaveMissedMessages()) {
                walk.reportProblem(self + " was always present, but does not receive message " + message + " of "
                        + range.sender());
            }
        }
    }

    @Override
    public void left(MemberLeft left) {
        walk.log(self + " continues without " + left);
        walk.count("left " + left.reason());
        walk.onMemberLeft(this, left);
    }

    @Override
    public void repaired(MessageId id) {
        walk.count("repaired");
    }

    @Override
    public void dropped(DropReason reason) {
        walk.count("dropped " + reason);
    }

    @Override
    public void heldBack(MessageId id, MessageId waitsFor) {
        walk.count("held back");
    }

    private record WalkCodec(CausalWalk walk) implements PayloadCodec {

        @Override
        public byte[] write(Object value) {
            return value instanceof BitSet state
                    ? state.toByteArray()
                    : ByteBuffer.allocate(Integer.BYTES + walk.padding())
                            .putInt((Integer) value)
                            .array();
        }

        @Override
        public Object read(byte[] bytes, java.lang.reflect.Type type) {
            return type == BitSet.class
                    ? BitSet.valueOf(bytes)
                    : (Object) ByteBuffer.wrap(bytes).getInt();
        }
    }
}
