package io.coordination.spring.surroundings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.operation.BodyOutcome;
import io.coordination.operation.Operation;
import io.coordination.operation.OperationOutcome;
import io.coordination.operation.OperationReport;
import io.coordination.operation.OperationSurroundings;
import io.coordination.operation.OperationSurroundings.Scope;
import io.coordination.operation.OperationSurroundings.Surrounding;
import io.coordination.operation.Priority;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LayeredSurroundingsTests {

    private static final OperationReport REPORT = new OperationReport(
            "1",
            "ship",
            Priority.MEDIUM,
            OperationOutcome.SUCCEEDED,
            BodyOutcome.SUCCEEDED,
            1,
            Duration.ZERO,
            Duration.ZERO,
            null,
            List.of(),
            null,
            Instant.EPOCH);

    private final List<String> events = new ArrayList<>();

    @Test
    void firstLayerIsEnteredFirstAndClosedLast() {
        Surrounding surrounding = createLayeredSurrounding(new Layer("a"), new Layer("b"));

        surrounding.enter().close();

        assertThat(events).containsExactly("a entered", "b entered", "b closed", "a closed");
    }

    @Test
    void enteredLayersAreClosedWhenNextFailsToEnter() {
        Surrounding surrounding =
                createLayeredSurrounding(new Layer("a"), new FailOnEnterAndEndLayer("b"), new Layer("c"));

        assertThatThrownBy(surrounding::enter).hasMessage("b entered");

        assertThat(events).containsExactly("a entered", "a closed");
    }

    @Test
    void allLayersAreClosedEvenIfSomeFail() {
        Scope scope = createLayeredSurrounding(new Layer("a"), new FailOnCloseLayer("b"), new FailOnCloseLayer("c"))
                .enter();

        assertThatThrownBy(scope::close)
                .hasMessage("c closed")
                .satisfies(e -> assertThat(e.getSuppressed())
                        .singleElement()
                        .hasToString("java.lang.IllegalStateException: b closed"));

        assertThat(events).containsExactly("a entered", "a closed");
    }

    @Test
    void allLayersAreNotifiedOfEndEvenIfOneFails() {
        Surrounding surrounding = createLayeredSurrounding(new FailOnEnterAndEndLayer("a"), new Layer("b"));

        assertThatThrownBy(() -> surrounding.ended(REPORT)).hasMessage("a ended");

        assertThat(events).containsExactly("b ended");
    }

    private static Surrounding createLayeredSurrounding(OperationSurroundings... layers) {
        return new LayeredSurroundings(List.of(layers)).of("1", Operation.of("ship", context -> "done"));
    }

    private class Layer implements OperationSurroundings {

        final String name;

        Layer(String name) {
            this.name = name;
        }

        @Override
        public Surrounding of(String id, Operation<?> operation) {
            return new Surrounding() {
                @Override
                public Scope enter() {
                    onEnter();
                    return Layer.this::onClose;
                }

                @Override
                public void ended(OperationReport report) {
                    onEnd();
                }
            };
        }

        void onEnter() {
            events.add(name + " entered");
        }

        void onClose() {
            events.add(name + " closed");
        }

        void onEnd() {
            events.add(name + " ended");
        }
    }

    private final class FailOnEnterAndEndLayer extends Layer {

        FailOnEnterAndEndLayer(String name) {
            super(name);
        }

        @Override
        void onEnter() {
            throw new IllegalStateException(name + " entered");
        }

        @Override
        void onEnd() {
            throw new IllegalStateException(name + " ended");
        }
    }

    private final class FailOnCloseLayer extends Layer {

        FailOnCloseLayer(String name) {
            super(name);
        }

        @Override
        void onEnter() {}

        @Override
        void onClose() {
            throw new IllegalStateException(name + " closed");
        }
    }
}
