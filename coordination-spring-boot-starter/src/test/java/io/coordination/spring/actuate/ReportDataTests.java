package io.coordination.spring.actuate;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.spring.internal.monitoring.ApplicationData;
import io.coordination.spring.internal.monitoring.MessageContent;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReportDataTests {

    @Test
    void keysIdsAndFailuresOfEveryReportAreMarked() {
        assertThat(components(CoordinationReport.class)
                        .filter(component -> component
                                .getName()
                                .matches("key|id|operationId|failure|cause|payload|headers|event|within"))
                        .filter(component -> !component.isAnnotationPresent(ApplicationData.class))
                        .map(component -> component.getDeclaringRecord().getSimpleName() + "." + component.getName()))
                .as("the fields that hold no application data")
                .containsOnly("StoredDeadLetterRow.id", "StuckRow.id", "RunRow.cause", "RunRow.failure");
    }

    private static Stream<RecordComponent> components(Type type) {
        if (type instanceof ParameterizedType generic) {
            return Stream.of(generic.getActualTypeArguments()).flatMap(ReportDataTests::components);
        }
        return type instanceof Class<?> row && row.isRecord()
                ? Stream.of(row.getRecordComponents())
                        .flatMap(component ->
                                Stream.concat(Stream.of(component), components(component.getGenericType())))
                : Stream.empty();
    }

    @Test
    void excerptIsShortAndKeepsTheMatchAndWholeCharacters() {
        String padding = "😀".repeat(1_000);
        MessageContent content = new MessageContent(null, null, padding + " order-7" + padding, null);

        assertThat(content.excerpt("order-7").payload())
                .matches("…(😀)+ order-7(😀)+…")
                .hasSizeLessThan(260);
        assertThat(content.excerpt("other").payload()).isEqualTo("😀".repeat(128) + "…");
    }
}
