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
 * A store as {@link StoreSpecification} models it: three processes with one ticket each, two resources, and a frozen
 * clock.
 *
 * <p>The clock is frozen because a call takes effect as of the moment it read the clock. If the clock advances between
 * that reading and the effect, a lease may be granted for a period that has already ended. That is allowed, because the
 * requester counts from an even earlier reading, but no sequential order of the calls explains it. The walks cover the
 * passage of time.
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
        Answer answer = new Answer();
        store.acquire(request(ticket, resource), answer::acquire);
        return answer.words;
    }

    @Operation
    public String renew(@Param(name = "ticket") int ticket, @Param(name = "resource") int resource) {
        Answer answer = new Answer();
        store.renew(request(ticket, resource), answer::renew);
        return answer.words;
    }

    @Operation
    public String release(@Param(name = "ticket") int ticket, @Param(name = "resource") int resource) {
        Answer answer = new Answer();
        store.release(RESOURCES.get(resource), TICKETS.get(ticket), answer::release);
        return answer.words;
    }

    private static LeaseRequest request(int ticket, int resource) {
        Ticket whose = TICKETS.get(ticket);
        return new LeaseRequest(RESOURCES.get(resource), whose, LEASE, new Holder(whose.owner(), "" + ticket), NOW);
    }

    /** Records the response in the format of {@link StoreAnswers}. The store responds synchronously. */
    private static final class Answer {

        private String words = "no response";

        void acquire(AcquireAnswer answer) {
            if (answer instanceof AcquireAnswer.Granted granted) {
                words = StoreAnswers.granted(granted.tokenBase(), granted.othersMayWait());
            } else if (answer instanceof AcquireAnswer.Busy busy) {
                String holder = busy.holder();
                words = StoreAnswers.busy(holder == null ? null : whose(holder));
            } else {
                words = answer.toString();
            }
        }

        void renew(RenewAnswer answer) {
            if (answer instanceof RenewAnswer.Renewed renewed) {
                words = StoreAnswers.renewed(renewed.othersMayWait());
            } else {
                words = answer instanceof RenewAnswer.NotHeld ? StoreAnswers.NOT_HELD : answer.toString();
            }
        }

        void release(ReleaseAnswer answer) {
            words = answer instanceof ReleaseAnswer.Released ? StoreAnswers.RELEASED : answer.toString();
        }

        private static int whose(String holder) {
            for (int i = 0; i < TICKETS.size(); i++) {
                if (holder.startsWith(TICKETS.get(i).owner().toString())) {
                    return i;
                }
            }
            throw new IllegalArgumentException(holder);
        }
    }
}
