package io.coordination.spring.internal.timer;

import io.coordination.test.timer.TestTimers;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Tests timers and the timeouts of states. The cases are nested in one class, so that they share their applications. */
@Tag("integration")
class TimersTests {

    @AutoClose
    static final TimerShops SHOPS =
            new TimerShops(TimerCases.Listener.class, StateTimeoutCases.Orders.class, TestTimers.class);

    @Nested
    class Timers extends TimerCases {
        Timers() {
            super(SHOPS);
        }
    }

    @Nested
    class StateTimeouts extends StateTimeoutCases {
        StateTimeouts() {
            super(SHOPS);
        }
    }
}
