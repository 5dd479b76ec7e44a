package io.coordination.neighbour;

import static org.assertj.core.api.Assertions.assertThat;

import com.baomidou.dynamic.datasource.annotation.DSTransactional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;

/** The transactions of dynamic-datasource bypass Spring's manager beans. */
@ExtendWith(OutputCaptureExtension.class)
class ForeignTransactionsTests {

    static class Desk {

        @DSTransactional
        public void sell() {}

        public void browse() {}
    }

    @DSTransactional
    static class Warehouse {}

    @Test
    void startupNamesTheirMethodsOnce(CapturedOutput output) {
        new ApplicationContextRunner()
                .withUserConfiguration(App.class)
                .withPropertyValues("coordination.store=local")
                .withBean("desk", Desk.class)
                .withBean("warehouse", Warehouse.class)
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(output.getAll())
                .containsOnlyOnce("transactions of @DSTransactional")
                .contains("Desk.sell", "all methods of the bean warehouse", "Use Spring's @Transactional")
                .doesNotContain("browse");
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class App {}
}
