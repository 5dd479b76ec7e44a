package io.coordination.evening;

import io.coordination.state.StateDefinition;

/** The state of an order. */
enum OrderState {
    RESERVED,
    PAID,
    ISSUED,
    EXPIRED,
    REFUNDED;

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
