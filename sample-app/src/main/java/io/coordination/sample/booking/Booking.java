package io.coordination.sample.booking;

import io.coordination.state.AtomicStateManager;
import io.coordination.state.StateDefinition;
import io.coordination.state.StateManagers;
import io.coordination.state.TransitionResult;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.stereotype.Component;

/** One booking, whose state lives in the memory of this instance. */
@Component
class Booking {

    private static final int PRICE_IN_EUROS = 45;
    private static final int MAX_STEPS = 10;

    private final AtomicStateManager<Status, Event> machine;
    private final AtomicInteger chargedEuros = new AtomicInteger();
    private final Deque<Step> steps = new ArrayDeque<>();
    private volatile Conditions conditions = new Conditions(true, true);

    Booking(StateManagers managers) {
        machine = managers.start(StateDefinition.<Status, Event>named("booking")
                .initial(Status.RESERVED)
                .transition(
                        Status.RESERVED,
                        Status.PAID,
                        pay -> pay.on(Event.PAY)
                                .when("the card is valid", context -> isCardValid())
                                .then("charge", context -> charge(), context -> refund(Kind.UNDONE))
                                .then("print", context -> printTicket()))
                .transition(
                        Status.PAID,
                        Status.RESERVED,
                        cancel -> cancel.on(Event.REFUND).then("refund", context -> refund(Kind.RAN)))
                .build());
    }

    enum Status {
        RESERVED,
        PAID
    }

    enum Event {
        PAY,
        REFUND
    }

    /** The circumstances that the guard and the actions find. */
    record Conditions(boolean cardValid, boolean paper) {}

    enum Kind {
        RAN,
        FAILED,
        UNDONE,
        RESULT
    }

    record Step(Kind kind, String text) {}

    record View(Status state, int chargedEuros, List<Step> steps) {}

    void setConditions(Conditions conditions) {
        this.conditions = conditions;
    }

    void fire(Event event) throws InterruptedException {
        TransitionResult<Status> result = machine.fire(event);
        String outcome = result.isDone() ? "is now " + result.to() : "stays " + result.from();
        record(Kind.RESULT, result.status() + ": the booking " + outcome);
    }

    synchronized View view() {
        return new View(machine.state(), chargedEuros.get(), List.copyOf(steps));
    }

    private boolean isCardValid() {
        boolean valid = conditions.cardValid();
        record(valid ? Kind.RAN : Kind.FAILED, valid ? "guard: the card is valid" : "guard: the card has expired");
        return valid;
    }

    private void charge() {
        chargedEuros.addAndGet(PRICE_IN_EUROS);
        record(Kind.RAN, PRICE_IN_EUROS + " € charged");
    }

    private void refund(Kind kind) {
        chargedEuros.addAndGet(-PRICE_IN_EUROS);
        record(kind, PRICE_IN_EUROS + " € refunded");
    }

    private void printTicket() {
        if (!conditions.paper()) {
            record(Kind.FAILED, "the printer is out of paper");
            throw new IllegalStateException("The printer is out of paper.");
        }
        record(Kind.RAN, "ticket printed");
    }

    private synchronized void record(Kind kind, String text) {
        steps.addLast(new Step(kind, text));
        if (steps.size() > MAX_STEPS) {
            steps.removeFirst();
        }
    }
}
