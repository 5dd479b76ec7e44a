package io.coordination.sample.news;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.coordination.ProcessId;
import io.coordination.causal.MessageObserver;
import io.coordination.causal.MessageRefusedException.Reason;
import io.coordination.causal.SynchronizerBuilder;
import io.coordination.sample.news.SeatNews.Change;
import io.coordination.spring.message.JsonPayloadCodec;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class NewsPublisherTests {

    @Test
    void refusedMessageDoesNotFailTheSale() {
        List<Reason> refused = new ArrayList<>();
        var observer = new MessageObserver() {
            @Override
            public void refused(String topic, Reason reason) {
                refused.add(reason);
            }
        };
        try (var unstartedSynchronizer = new SynchronizerBuilder(
                        new ProcessId("box-a", 1), new JsonPayloadCodec(new JsonMapper()))
                .observer(observer)
                .build()) {
            var news = new SeatNews(1, "A1", Change.SOLD, "purchase", "box-a", 7);

            assertThatCode(() -> new NewsPublisher(unstartedSynchronizer).publish(news))
                    .doesNotThrowAnyException();
        }
        assertThat(refused).containsExactly(Reason.NOT_JOINED);
    }
}
