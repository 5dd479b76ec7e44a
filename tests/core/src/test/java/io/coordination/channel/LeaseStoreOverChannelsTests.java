package io.coordination.channel;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.Holder;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.ReleaseAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.test.LeaseStoreContract;
import io.coordination.test.StoreUnderTest;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the lease store contract over links. */
@Tag("integration")
class LeaseStoreOverChannelsTests extends LeaseStoreContract {

    @Override
    protected StoreUnderTest newStore() {
        return new ChannelPeers();
    }

    @Test
    void releaseDoesNotWaitForUnlinkedVoters() {
        ChannelPeers peers = new ChannelPeers();
        Resource seat = Resource.named("seat");
        ProcessId owner = new ProcessId("a", 1);
        Moment now = peers.time().now();
        Ticket ticket = new Ticket(now.micros(), owner);
        List<Object> responses = new ArrayList<>();
        peers.acquire(
                new LeaseRequest(seat, ticket, Duration.ofSeconds(60), new Holder(owner, "test"), now), responses::add);
        peers.stop("voter-1");
        peers.stop("voter-2");

        peers.release(seat, ticket, responses::add);

        assertThat(responses).hasExactlyElementsOfTypes(AcquireAnswer.Granted.class, ReleaseAnswer.Released.class);
    }
}
