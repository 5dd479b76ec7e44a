package io.coordination.lock;

import io.coordination.ProcessId;
import io.coordination.time.Moment;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;

/**
 * The Lincheck subject for a store, as {@link StoreSpecification} models it: three processes with one {@link Ticket}
 * each, two resources, and a frozen clock.
 *
 * <p>The clock is frozen because a call takes effect as of the moment it read the clock. If the clock advances between
 * that reading and the effect, a lease may be granted for a period that has already ended. That is allowed, because the
 * requester measures its lease from an even earlier reading, but it is not linearizable. The randomized simulations
 * cover the passage of time.
 */
@Param(name = "ticket", gen = IntGen.class, conf = "0:2")
@Param(name = "resource", gen = IntGen.class, conf = "0:1")
public class StoreSubject {

    static final Moment NOW = new Moment(1, 0);

    private static final Duration LEASE = Duration.ofSeconds(10);

    private static final List<Resource> RESOURCES = List.of(Resource.of("seat", "A-1"), Resource.of("seat", "A-2"));

    private static final List<Ticket> TICKETS = IntStream.range(0, 3)
            .mapToObj(i -> new Ticket(i, new ProcessId("process-" + i, 1)))
            .toList();

    private final LeaseStore store;

    /** Uses the in-JVM store, configured to discard empty records at every opportunity. */
    public StoreSubject() {
        this(new LocalLeaseStore(() -> NOW, 1));
    }

    StoreSubject(LeaseStore store) {
        this.store = store;
    }

    @Operation
    public String acquire(@Param(name = "ticket") int ticket, @Param(name = "resource") int resource) {
        ResponseRecorder response = new ResponseRecorder();
        store.acquire(request(ticket, resource), response::acquire);
        return response.text;
    }

    @Operation
    public String renew(@Param(name = "ticket") int ticket, @Param(name = "resource") int resource) {
        ResponseRecorder response = new ResponseRecorder();
        store.renew(request(ticket, resource), response::renew);
        return response.text;
    }

    @Operation
    public String release(@Param(name = "ticket") int ticket, @Param(name = "resource") int resource) {
        ResponseRecorder response = new ResponseRecorder();
        store.release(RESOURCES.get(resource), TICKETS.get(ticket), response::release);
        return response.text;
    }

    private static LeaseRequest request(int ticket, int resource) {
        Ticket requestTicket = TICKETS.get(ticket);
        return new LeaseRequest(
                RESOURCES.get(resource), requestTicket, LEASE, new Holder(requestTicket.owner(), "" + ticket), NOW);
    }

    /** Records the response in the format of {@link StoreResponses}. The store responds synchronously. */
    private static final class ResponseRecorder {

        private String text = "no response";

        void acquire(AcquireAnswer response) {
            if (response instanceof AcquireAnswer.Granted granted) {
                text = StoreResponses.granted(granted.tokenBase(), granted.othersMayWait());
            } else if (response instanceof AcquireAnswer.Busy busy) {
                String holder = busy.holder();
                text = StoreResponses.busy(holder == null ? null : ticketIndexOf(holder));
            } else {
                text = response.toString();
            }
        }

        void renew(RenewAnswer response) {
            if (response instanceof RenewAnswer.Renewed renewed) {
                text = StoreResponses.renewed(renewed.othersMayWait());
            } else {
                text = response instanceof RenewAnswer.NotHeld ? StoreResponses.NOT_HELD : response.toString();
            }
        }

        void release(ReleaseAnswer response) {
            text = response instanceof ReleaseAnswer.Released ? StoreResponses.RELEASED : response.toString();
        }

        private static int ticketIndexOf(String holder) {
            for (int i = 0; i < TICKETS.size(); i++) {
                if (holder.startsWith(TICKETS.get(i).owner().toString())) {
                    return i;
                }
            }
            throw new IllegalArgumentException(holder);
        }
    }
}
