package io.coordination.sample.news;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.MessageRefusedException;
import io.coordination.causal.PublishOptions;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.event.TransactionalEventListener;

/** Publishes committed seat changes to all instances. */
@Component
class NewsPublisher {

    /** A sale must not wait for lagging instances. */
    private static final PublishOptions NO_WAIT = PublishOptions.defaults().withWaitAtMost(Duration.ZERO);

    private static final Logger LOG = LoggerFactory.getLogger(NewsPublisher.class);

    private final CrossInstanceSynchronizer synchronizer;

    NewsPublisher(CrossInstanceSynchronizer synchronizer) {
        this.synchronizer = synchronizer;
    }

    /**
     * Runs on the thread of the purchase step, so that the news items of a purchase stay in order. If the message is
     * refused, the sale remains valid, and only the news line is missing.
     */
    @TransactionalEventListener
    void publish(SeatNews news) {
        try {
            synchronizer.publish("seats", news, NO_WAIT);
        } catch (MessageRefusedException e) {
            LOG.warn(
                    "The change of seat {} to {} could not be published. {}",
                    news.seat(),
                    news.change(),
                    e.getMessage());
        }
    }
}
