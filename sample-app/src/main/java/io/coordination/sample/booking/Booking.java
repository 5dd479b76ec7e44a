package io.coordination.sample.booking;

import io.coordination.sample.booking.BookingRepository.Kind;
import io.coordination.state.SharedStates;
import io.coordination.state.StateDefinition;
import io.coordination.state.TransitionContext;
import io.coordination.state.TransitionResult;
import java.time.Duration;
import org.springframework.stereotype.Component;

/** One booking, whose state all instances share. */
@Component
class Booking {

    private static final String KEY = "1";
    private static final int PRICE_IN_EUROS = 45;

    /** Long enough for two instances to charge the card at the same time. */
    private static final Duration PAYMENT_TIME = Duration.ofMillis(300);

    private final SharedStates states;
    private final BookingRepository repository;

    private final StateDefinition<Status, Event> definition = StateDefinition.<Status, Event>named("booking")
            .initial(Status.RESERVED)
            .transition(
                    Status.RESERVED,
                    Status.PAID,
                    pay -> pay.on(Event.PAY)
                            .when("the card is valid", context -> isCardValid())
                            .then("charge", context -> charge(), context -> refund(Kind.UNDONE))
                            .then("print", this::printTicket))
            .transition(
                    Status.PAID,
                    Status.RESERVED,
                    cancel -> cancel.on(Event.REFUND)
                            .then("refund", context -> refund(Kind.RAN), context -> withdrawRefund()))
            .build();

    Booking(SharedStates states, BookingRepository repository) {
        this.states = states;
        this.repository = repository;
    }

    enum Status {
        RESERVED,
        PAID
    }

    enum Event {
        PAY,
        REFUND
    }

    void fire(Event event) throws InterruptedException {
        TransitionResult<Status> result = states.of(definition, KEY).fire(event);
        repository.addStep(Kind.RESULT, result.status() + ": the booking is " + state());
    }

    Status state() {
        return states.of(definition, KEY).state();
    }

    private boolean isCardValid() {
        boolean valid = repository.conditions().cardValid();
        repository.addStep(
                valid ? Kind.RAN : Kind.FAILED, valid ? "guard: the card is valid" : "guard: the card has expired");
        return valid;
    }

    private void charge() throws InterruptedException {
        repository.addToCharge(PRICE_IN_EUROS);
        repository.addStep(Kind.RAN, PRICE_IN_EUROS + " € charged");
        Thread.sleep(PAYMENT_TIME.toMillis());
    }

    private void refund(Kind kind) {
        repository.addToCharge(-PRICE_IN_EUROS);
        repository.addStep(kind, PRICE_IN_EUROS + " € refunded");
    }

    private void withdrawRefund() {
        repository.addToCharge(PRICE_IN_EUROS);
        repository.addStep(Kind.UNDONE, "refund withdrawn");
    }

    private void printTicket(TransitionContext<Status, Event> context) {
        if (!repository.conditions().paper()) {
            repository.addStep(Kind.FAILED, "the printer is out of paper");
            throw new IllegalStateException("The printer is out of paper.");
        }
        context.onRollback(undone -> repository.addStep(Kind.UNDONE, "ticket voided"));
        repository.addStep(Kind.RAN, "ticket printed");
    }
}
