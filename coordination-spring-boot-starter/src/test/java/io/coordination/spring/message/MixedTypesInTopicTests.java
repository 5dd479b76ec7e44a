package io.coordination.spring.message;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAlias;
import io.coordination.ProcessId;
import io.coordination.causal.Guarantee;
import io.coordination.causal.PublishOptions;
import io.coordination.causal.Subscriber;
import io.coordination.causal.SynchronizerBuilder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MixedTypesInTopicTests {
    record Placed(String order, int amount) {}

    record Cancelled(String order, @JsonAlias("why") String reason) {}

    record AnyOrder(String order) {}

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"order":"1","amount":5}                      | AnyOrder Map Placed
            {"order":"1","reason":null}                   | AnyOrder Cancelled Map
            {"order":"1","why":"late"}                    | AnyOrder Cancelled Map
            {"order":"1","new":{"reason":""},"amount":5}  | AnyOrder Map Placed
            {"order":"1","amount":5,"reason":"late"}      | AnyOrder Cancelled Map Placed
            {"order":"1"}                                 | AnyOrder Cancelled Map Placed
            """)
    void listenerReceivesMessagesThatMayMatchItsType(String json, String listeners) {
        for (JacksonVersion version : JacksonVersion.values()) {
            assertThat(notifiedListeners(json, version))
                    .as("%s", version)
                    .containsExactlyInAnyOrder(listeners.split(" "));
        }
    }

    private static Set<String> notifiedListeners(String json, JacksonVersion version) {
        Set<String> notified = ConcurrentHashMap.newKeySet();
        try (var synchronizer = new SynchronizerBuilder(new ProcessId("a", 1), version.payloadCodec()).build()) {
            for (Class<?> type : List.of(Placed.class, Cancelled.class, AnyOrder.class, Map.class)) {
                synchronizer.subscribe(Subscriber.of("orders", type, message -> notified.add(type.getSimpleName()))
                        .withName(type.getName()));
            }
            synchronizer.start();
            synchronizer
                    .publish("orders", json, PublishOptions.defaults().withGuarantee(Guarantee.HANDLED))
                    .toCompletableFuture()
                    .join();
        }
        return notified;
    }
}
