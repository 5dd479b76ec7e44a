package io.coordination.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class StateDefinitionTests {

    private enum Order {
        RESERVED,
        PAID,
        ISSUED,
        EXPIRED,
        LOST
    }

    private enum Event {
        PAY,
        PRINT
    }

    @Test
    void rendersAsAMermaidDiagram() {
        StateDefinition<Order, Event> order = StateDefinition.<Order, Event>named("order")
                .initial(Order.RESERVED)
                .ends(Order.ISSUED, Order.EXPIRED)
                .transition(Order.RESERVED, Order.PAID, pay -> pay.on(Event.PAY).when("card: valid", context -> true))
                .transition(Order.PAID, Order.ISSUED, print -> print.on(Event.PRINT))
                .transitionFromAny(Order.EXPIRED, transition -> transition, Order.PAID)
                .build();

        assertThat(order.toMermaid())
                .isEqualTo("""
                stateDiagram-v2
                    s0 : RESERVED
                    s1 : PAID
                    s2 : ISSUED
                    s3 : EXPIRED
                    [*] --> s0
                    s0 --> s1 : PAY [card  valid]
                    s0 --> s3
                    s1 --> s2 : PRINT
                """
                        + order.ends().stream()
                                .map(end -> "    s" + (end == Order.ISSUED ? 2 : 3) + " --> [*]\n")
                                .reduce("", String::concat));
    }

    @Test
    void endStatesDefaultToStatesThatAreNeverLeft() {
        StateDefinition<Order, Event> order = StateDefinition.<Order, Event>named("order")
                .initial(Order.RESERVED)
                .transition(Order.RESERVED, Order.PAID)
                .transition(Order.PAID, Order.ISSUED)
                .internal(Order.ISSUED, print -> print.on(Event.PRINT))
                .transitionFromAny(Order.EXPIRED, transition -> transition, Order.ISSUED)
                .build();

        assertThat(order.ends()).containsExactlyInAnyOrder(Order.ISSUED, Order.EXPIRED);
        assertThat(StateDefinition.named("thing").initial("new").build().ends()).containsExactly("new");
    }

    @Test
    void allProblemsAreReportedTogether() {
        assertThatThrownBy(() -> StateDefinition.<Order, Event>named("order")
                        .initial(Order.RESERVED)
                        .ends(Order.ISSUED)
                        .transition(Order.RESERVED, Order.PAID, pay -> pay.on(Event.PAY))
                        .transition(Order.RESERVED, Order.ISSUED, pay -> pay.on(Event.PAY))
                        .transition(Order.ISSUED, Order.PAID)
                        .transition(Order.LOST, Order.RESERVED)
                        .build())
                .isInstanceOfSatisfying(
                        InvalidDefinitionException.class,
                        invalid -> assertThat(invalid.problems()).hasSize(4))
                .hasMessageContaining("The state definition \"order\" is invalid")
                .hasMessageContaining("ISSUED is an end state, but has outgoing transitions")
                .hasMessageContaining("PAID has no outgoing transition")
                .hasMessageContaining("from RESERVED, the transition to ISSUED is never taken")
                .hasMessageContaining("LOST is never reached from RESERVED");
        assertThatThrownBy(() -> StateDefinition.<Order, Event>named("order")
                        .ends(Order.PAID)
                        .build())
                .hasMessageContaining("it has no initial state. Specify one");
    }
}
