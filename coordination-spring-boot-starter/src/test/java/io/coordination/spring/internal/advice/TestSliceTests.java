package io.coordination.spring.internal.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.WithLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.test.AutoConfigureCoordination;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.test.autoconfigure.json.JsonTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfiguration;

@JsonTest
@ContextConfiguration(classes = TestSliceTests.Orders.class)
@AutoConfigureCoordination
@DirtiesContext
@ExtendWith(OutputCaptureExtension.class)
@Tag("integration")
class TestSliceTests {

    static class Orders {
        @WithLock("order")
        public void ship(Runnable work) {
            work.run();
        }
    }

    @Test
    void annotationsAndBeansWorkWithoutADatabase(@Autowired Orders orders, @Autowired DistributedLockManager locks) {
        List<Lease> held = new ArrayList<>();

        orders.ship(() -> locks.current().ifPresent(held::add));

        assertThat(held).hasSize(1);
    }

    @Test
    void sliceHasEachFeatureExceptMonitoringAndBrowsers() {
        assertThat(ImportCandidates.load(AutoConfiguration.class, null).getCandidates())
                .filteredOn(
                        name -> name.matches("io\\.coordination\\.(?!.*(Endpoint|Health|Metrics|Page|WebSocket)).*"))
                .isNotEmpty()
                .isSubsetOf(ImportCandidates.load(AutoConfigureCoordination.class, null)
                        .getCandidates());
    }

    @Test
    void contextWithoutTheStarterWarnsOfItsAnnotatedBeans(CapturedOutput log) {
        new SpringApplicationBuilder(Object.class)
                .web(WebApplicationType.NONE)
                .run()
                .close();
        assertThat(log).doesNotContain("@AutoConfigureCoordination");

        new SpringApplicationBuilder(Orders.class)
                .web(WebApplicationType.NONE)
                .run()
                .close();
        assertThat(log).containsOnlyOnce("@AutoConfigureCoordination");
    }
}
