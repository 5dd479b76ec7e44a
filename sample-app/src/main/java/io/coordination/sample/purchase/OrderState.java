package io.coordination.sample.purchase;

import io.coordination.state.StateDefinition;

/** The states of an order. */
enum OrderState {
    RESERVED,
    PAID,
    ISSUED,
    EXPIRED,
    REFUNDED;

    /** A paid order cannot expire. It can only be issued or refunded. */
    static final StateDefinition<OrderState, Void> ORDER = StateDefinition.<OrderState, Void>named("order")
            .initial(RESERVED)
            .ends(EXPIRED, REFUNDED)
            .transition(RESERVED, PAID)
            .transition(RESERVED, EXPIRED)
            .transition(PAID, ISSUED)
            .transition(PAID, REFUNDED)
            .transition(ISSUED, REFUNDED)
            .build();
}
