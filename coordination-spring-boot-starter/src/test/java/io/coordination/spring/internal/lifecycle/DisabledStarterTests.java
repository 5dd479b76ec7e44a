package io.coordination.spring.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.WithLock;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;

@ExtendWith(OutputCaptureExtension.class)
class DisabledStarterTests {

    @RegisterExtension
    final Applications applications = new Applications();

    static class Orders {

        @WithLock(name = "order", key = "#p0")
        @AtomicOperation(name = "ship")
        public String ship(long id) {
            return "shipped";
        }
    }

    @Test
    void annotatedMethodsRunWithoutTheStarter(CapturedOutput output) {
        ApplicationContext instance = applications.start("H2", List.of(Orders.class), "coordination.enabled=false");

        assertThat(instance.getBean(Orders.class).ship(1)).isEqualTo("shipped");
        assertThat(instance.getBeanDefinitionNames())
                .filteredOn(name -> name.startsWith("coordination"))
                .containsExactly("coordinationDisabledWarning");
        assertThat(output).containsOnlyOnce("coordination.enabled is false");
    }
}
