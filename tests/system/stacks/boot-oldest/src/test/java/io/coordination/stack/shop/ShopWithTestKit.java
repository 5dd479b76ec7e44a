package io.coordination.stack.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.coordination.lock.LockNotAcquiredException;
import io.coordination.test.competition.OtherInstance;
import io.coordination.test.competition.WithOtherInstance;
import io.coordination.test.crash.OperationCrashes;
import io.coordination.test.crash.WithOperationCrashes;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

/**
 * Tests of the kind that a user would write with the test kit. They run in a separate process, with the JUnit version
 * of the Spring Boot release under test.
 */
@SpringBootTest
@WithOtherInstance
@WithOperationCrashes
class ShopWithTestKit {

    @Autowired
    Shop shop;

    @Autowired
    OperationCrashes crashes;

    public static void main(String[] arguments) {
        SummaryGeneratingListener results = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(ShopWithTestKit.class))
                                .build(),
                        results);
        results.getSummary()
                .getFailures()
                .forEach(failure -> failure.getException().printStackTrace());
        System.out.println(results.getSummary().getTestsSucceededCount() + " tests passed");
        System.exit(0);
    }

    @Test
    void seatHeldByAnotherInstanceIsNotSold(OtherInstance other) {
        other.holds("seat", "A1");

        assertThatExceptionOfType(LockNotAcquiredException.class).isThrownBy(() -> shop.sell("A1"));
        other.assertLocked("seat", "A2", () -> shop.sell("A2"));
    }

    @Test
    void crashedChargeIsRefunded() {
        crashes.crashAfter("charge", () -> shop.charge(Order.withId("1")));
        assertThat(shop.events()).doesNotContain("refunded 1");

        crashes.recover();

        assertThat(shop.events()).contains("refunded 1");
    }
}
