package io.coordination.compatibility.data;

import static io.coordination.compatibility.data.Product.BOX_A;
import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockManagerBuilder;
import io.coordination.lock.Resource;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.state.AtomicStateManager;
import io.coordination.state.SharedStateStore;
import io.coordination.state.SharedStates;
import io.coordination.state.StateDefinition;
import io.coordination.state.StateManagers;
import io.coordination.state.StoredState;
import io.coordination.state.StoredState.Pending;
import io.coordination.state.TransitionBuilder.Work;
import io.coordination.state.TransitionStatus;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/** Samples of order states, which several instances change. */
final class StateSamples {

    private static final String MACHINE_NAME = "Bestellung für 界";
    private static final String PAID_KEY = "17 '\\' 🔑";
    private static final String PENDING_KEY = "18";
    private static final String ABANDONED_KEY = "19";

    private static final String REPEATED_KEY = "20";
    private static final String REMOVED_KEY = "21";
    private static final String REUSED_KEY = "22";
    private static final long PAYMENT_TOKEN_BASE = 1_783_000_000_000_000L;

    private enum Order {
        RESERVED,
        PAID,
        ISSUED
    }

    private enum Event {
        PAY,
        PRINT
    }

    private enum Parcel {
        NEW("neu"),
        PACKED("in Arbeit"),
        SENT("unterwegs");

        private final String label;

        Parcel(String label) {
            this.label = label;
        }

        @Override
        public String toString() {
            return label;
        }
    }

    private StateSamples() {}

    static void pack(Product product) throws Exception {
        changeParcel(product, "1", Parcel.NEW, Parcel.PACKED);
    }

    static void assertPacked(Product product) throws Exception {
        changeParcel(product, "1", Parcel.PACKED, Parcel.SENT);
    }

    /** Removes two sent parcels, and uses the key of one for a new parcel. */
    static void remove(Product product) throws Exception {
        for (String key : List.of(REMOVED_KEY, REUSED_KEY)) {
            changeParcel(product, key, Parcel.NEW, Parcel.PACKED);
            changeParcel(product, key, Parcel.PACKED, Parcel.SENT);
            try (StateManagers managers = StateManagers.create()) {
                new SharedStates(managers, product.states()).remove(parcelDefinition(), key);
            }
        }
        changeParcel(product, REUSED_KEY, Parcel.NEW, Parcel.PACKED);
    }

    static void assertRemoved(Product product) throws Exception {
        assertThat(product.states().load("parcel", REMOVED_KEY))
                .as("removed state")
                .isNull();
        changeParcel(product, REMOVED_KEY, Parcel.NEW, Parcel.PACKED);

        String entity = entityOfParcel(product, REUSED_KEY);
        changeParcel(product, REUSED_KEY, Parcel.PACKED, Parcel.SENT);
        assertThat(entityOfParcel(product, REUSED_KEY))
                .as("entity after a change")
                .startsWith(".")
                .isEqualTo(entity);
    }

    /** Returns the part of the stamp that tells an entity from a removed one with the same key. */
    private static String entityOfParcel(Product product, String key) throws Exception {
        return Objects.requireNonNull(product.states().load("parcel", key))
                .stamp()
                .substring(0, 8);
    }

    private static void changeParcel(Product product, String key, Parcel from, Parcel to) throws Exception {
        try (StateManagers managers = StateManagers.create()) {
            AtomicStateManager<Parcel, Event> parcel =
                    new SharedStates(managers, product.states()).of(parcelDefinition(), key);

            assertThat(parcel.state()).isEqualTo(from);
            parcel.transitionTo(to).orThrow();
        }
    }

    private static StateDefinition<Parcel, Event> parcelDefinition() {
        return StateDefinition.<Parcel, Event>named("parcel")
                .initial(Parcel.NEW)
                .ends(Parcel.SENT)
                .transition(Parcel.NEW, Parcel.PACKED)
                .transition(Parcel.PACKED, Parcel.SENT)
                .build();
    }

    static void change(Product product) throws Exception {
        assertThat(fireUnderLock(product, Event.PAY, PAYMENT_TOKEN_BASE)).isEqualTo(TransitionStatus.COMMITTED);
    }

    static void assertAcceptsNextChange(Product product) throws Exception {
        StoredState before = load(product, PAID_KEY);
        assertThat(fireUnderLock(product, Event.PRINT, PAYMENT_TOKEN_BASE - 1))
                .as("change under an older token")
                .isEqualTo(TransitionStatus.FENCED);
        assertThat(fireUnderLock(product, Event.PRINT, PAYMENT_TOKEN_BASE + 1))
                .as("change under a newer token")
                .isEqualTo(TransitionStatus.COMMITTED);
        StoredState after = load(product, PAID_KEY);
        assertThat(after.version()).as("version").isEqualTo(2);
        // If the digests differ, each instance logs a warning about the other
        assertThat(after.definition()).as("digest of the definition").isEqualTo(before.definition());
    }

    static void writeTwice(Product product) throws Exception {
        assertThat(replaceStamp(product, "", "first")).isTrue();
        assertThat(replaceStamp(product, "first", "second")).isTrue();
    }

    /** A Redis client repeats a write whose reply was lost, and another instance may have written in between. */
    static void assertRepeatedWriteIsRecognized(Product product) throws Exception {
        assertThat(replaceStamp(product, "", "first"))
                .as("the repeated write succeeds")
                .isTrue();
        assertThat(replaceStamp(product, "", "other"))
                .as("an outdated write succeeds")
                .isFalse();
        assertThat(load(product, REPEATED_KEY).stamp()).isEqualTo("second");
        assertThat(replaceStamp(product, "second", "third"))
                .as("the next write succeeds")
                .isTrue();
    }

    private static boolean replaceStamp(Product product, String expected, String stamp) throws Exception {
        return product.states()
                .replace(
                        MACHINE_NAME,
                        REPEATED_KEY,
                        expected,
                        new StoredState("PAID", 1, 0, "pay", stamp, "digest", null));
    }

    static void begin(Product product) throws Exception {
        startPrinting(product, PENDING_KEY, LockSamples.UNEXPIRED_LEASE);
    }

    static void assertStillPending(Product product) throws Exception {
        try (StateManagers managers = StateManagers.create()) {
            AtomicStateManager<Order, Event> order = new SharedStates(managers, product.states())
                    .of(orderDefinition(print -> {}, undo -> {}), PENDING_KEY);
            assertThat(order.state()).isEqualTo(Order.PAID);
            assertThat(order.fire(Event.PRINT).status())
                    .as("the same transition in another instance")
                    .isEqualTo(TransitionStatus.CONFLICT);
        }
    }

    static void abandon(Product product) throws Exception {
        startPrinting(product, ABANDONED_KEY, LockSamples.EXPIRED_LEASE);
    }

    static void assertRolledBack(Product product) throws Exception {
        AtomicInteger rollbacks = new AtomicInteger();
        try (StateManagers managers = StateManagers.create()) {
            AtomicStateManager<Order, Event> order = new SharedStates(managers, product.states())
                    .of(orderDefinition(print -> {}, undo -> rollbacks.incrementAndGet()), ABANDONED_KEY);
            assertThat(order.state()).isEqualTo(Order.PAID);
            assertThat(rollbacks).as("number of rollbacks").hasValue(1);
            order.fire(Event.PRINT).orThrow();
        }
    }

    /**
     * Stores the state that an instance leaves behind if it is killed while printing.
     *
     * @param remaining the time until other instances roll the transition back
     */
    private static void startPrinting(Product product, String key, Duration remaining) throws Exception {
        AtomicReference<StoredState> stateWhilePrinting = new AtomicReference<>();
        try (StateManagers managers = StateManagers.create()) {
            AtomicStateManager<Order, Event> order = new SharedStates(managers, product.states())
                    .of(orderDefinition(print -> stateWhilePrinting.set(load(product, key)), undo -> {}), key);
            order.fire(Event.PAY).orThrow();
            order.fire(Event.PRINT).orThrow();
        }
        StoredState state = stateWhilePrinting.get();
        Pending pending = new Pending(Objects.requireNonNull(state.pending()).to(), remaining);
        StoredState stateAfterKill = new StoredState(
                state.state(),
                state.version(),
                state.token(),
                state.transition(),
                state.stamp(),
                state.definition(),
                pending);
        assertThat(product.states()
                        .replace(MACHINE_NAME, key, load(product, key).stamp(), stateAfterKill))
                .isTrue();
    }

    /**
     * Fires an event while holding the order's lock.
     *
     * @param tokenBase the fencing token base of the lock, which this JVM derives from the clock
     */
    private static TransitionStatus fireUnderLock(Product product, Event event, long tokenBase) throws Exception {
        SystemTimeSource clock = new SystemTimeSource();
        try (StateManagers managers = StateManagers.create();
                DistributedLockManager locks = new LockManagerBuilder()
                        .process(BOX_A)
                        .timeSource(() -> new Moment(clock.now().nanos(), tokenBase))
                        .build();
                Lease lease = locks.acquire(Resource.of("order", PAID_KEY))) {
            return new SharedStates(managers, product.states())
                    .of(orderDefinition(print -> {}, undo -> {}), PAID_KEY, lease)
                    .fire(event)
                    .status();
        }
    }

    private static StateDefinition<Order, Event> orderDefinition(Work<Order, Event> print, Work<Order, Event> undo) {
        return StateDefinition.<Order, Event>named(MACHINE_NAME)
                .initial(Order.RESERVED)
                .ends(Order.ISSUED)
                .transition(Order.RESERVED, Order.PAID, pay -> pay.on(Event.PAY))
                .transition(
                        Order.PAID,
                        Order.ISSUED,
                        issue -> issue.on(Event.PRINT).then("print", print).recover(Duration.ofSeconds(30), undo))
                .build();
    }

    private static StoredState load(Product product, String key) throws Exception {
        SharedStateStore states = product.states();
        return Objects.requireNonNull(states.load(MACHINE_NAME, key), "stored state of " + key);
    }
}
