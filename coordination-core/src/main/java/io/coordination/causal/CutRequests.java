package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.SyncMessage.CutPart;
import io.coordination.causal.SyncMessage.CutWanted;
import io.coordination.causal.SyncMessage.Phase;
import io.coordination.channel.Body;
import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Provides other processes with a {@link Cut} from which they can start. Messages after the cut are retained until they
 * have joined.
 */
final class CutRequests {

    private static final int MOST_AT_A_TIME = 8;
    private static final long LOOKS_AGAIN = 50_000_000;

    /**
     * Limits the wait, because two processes that were partitioned from each other never have all of each other's
     * messages.
     */
    private static final long LONGEST_WAIT = 2_000_000_000;

    /** A process that does not request the next part within this time is assumed to have found another donor. */
    private static final long KEPT = 10_000_000_000L;

    private final KnownProcesses processes;
    private final Outlet outlet;
    private final SortedMap<ProcessId, Request> requests = new TreeMap<>();

    CutRequests(KnownProcesses processes, Outlet outlet) {
        this.processes = processes;
        this.outlet = outlet;
    }

    void wanted(ProcessId asker, CutWanted cutRequest, Phase phase, long now) {
        Request request = requests.get(asker);
        if (request == null || request.first.attempt() != cutRequest.attempt()) {
            if (request == null && requests.size() >= MOST_AT_A_TIME) {
                return;
            }
            request = new Request(cutRequest, now);
            requests.put(asker, request);
        }
        request.askedAt = now;
        if (request.cut != null) {
            send(asker, cutRequest.attempt(), cutRequest.part(), request.cut);
        } else {
            proceed(asker, request, phase, now);
        }
    }

    void tick(Phase phase, long now) {
        requests.values().removeIf(request -> now - request.askedAt >= KEPT);
        requests.forEach((asker, request) -> proceed(asker, request, phase, now));
    }

    /** Called when the state of the subscribers has been added to the cut. */
    void taken(ProcessId asker, long attempt, byte[] cut) {
        Request request = requests.get(asker);
        if (request != null && request.first.attempt() == attempt) {
            request.cut = cut;
            send(asker, attempt, 0, cut);
        }
    }

    void hasBegun(ProcessId asker) {
        requests.remove(asker);
    }

    /** Takes the cut as soon as this process has all messages that the requester has. */
    private void proceed(ProcessId asker, Request request, Phase phase, long now) {
        RemoteProcess remote = processes.remotes.get(asker);
        if (request.isTaken || remote == null || phase == Phase.JOINING) {
            return;
        }
        boolean isCaughtUp = phase == Phase.JOINED
                && request.first.delivered().entrySet().stream()
                        .allMatch(each -> processes.reached(each.getKey()) >= each.getValue());
        if (!isCaughtUp && now - request.since < LONGEST_WAIT) {
            outlet.wakeBy(now + LOOKS_AGAIN);
            return;
        }
        request.isTaken = true;
        Map<ProcessId, Long> begin = processes.beginning();
        remote.beginsAfter(begin);
        Cut cut = new Cut(begin, processes.over(), processes.reached(), Map.of());
        outlet.takeCut(asker, request.first.attempt(), cut);
    }

    private void send(ProcessId asker, long attempt, int part, byte[] cut) {
        int parts = Math.max(1, (cut.length + SyncMessage.LARGEST_PART - 1) / SyncMessage.LARGEST_PART);
        if (part < parts) {
            int from = part * SyncMessage.LARGEST_PART;
            int to = Math.min(cut.length, from + SyncMessage.LARGEST_PART);
            Body bytes = Body.of(Arrays.copyOfRange(cut, from, to));
            outlet.send(asker, new CutPart(attempt, part, parts, bytes));
        }
    }

    private static final class Request {

        private final CutWanted first;
        private final long since;
        private long askedAt;
        private boolean isTaken;
        private byte @Nullable [] cut;

        Request(CutWanted first, long now) {
            this.first = first;
            this.since = now;
        }
    }
}
