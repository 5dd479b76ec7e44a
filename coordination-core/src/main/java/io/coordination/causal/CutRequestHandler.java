package io.coordination.causal;

import io.coordination.ProcessId;
import io.coordination.causal.SyncMessage.CutPart;
import io.coordination.causal.SyncMessage.CutRequest;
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
final class CutRequestHandler {

    private static final int MAX_CONCURRENT_REQUESTS = 8;
    private static final long RECHECK_INTERVAL = 50_000_000;

    /**
     * Limits the wait, because two processes that were partitioned from each other never have all of each other's
     * messages.
     */
    private static final long MAX_CATCH_UP_WAIT = 2_000_000_000;

    /**
     * A process that does not request the next part within this time is assumed to have obtained a cut from another
     * process.
     */
    private static final long REQUEST_TIMEOUT = 10_000_000_000L;

    private final KnownProcesses processes;
    private final BroadcastEffects effects;
    private final SortedMap<ProcessId, Request> requests = new TreeMap<>();

    CutRequestHandler(KnownProcesses processes, BroadcastEffects effects) {
        this.processes = processes;
        this.effects = effects;
    }

    void onRequest(ProcessId requester, CutRequest cutRequest, Phase phase, long now) {
        Request request = requests.get(requester);
        if (request == null || request.initialRequest.attempt() != cutRequest.attempt()) {
            if (request == null && requests.size() >= MAX_CONCURRENT_REQUESTS) {
                return;
            }
            request = new Request(cutRequest, now);
            requests.put(requester, request);
        }
        request.lastRequestedAt = now;
        if (request.cut != null) {
            send(requester, cutRequest.attempt(), cutRequest.part(), request.cut);
        } else {
            takeCutIfCaughtUp(requester, request, phase, now);
        }
    }

    void tick(Phase phase, long now) {
        requests.values().removeIf(request -> now - request.lastRequestedAt >= REQUEST_TIMEOUT);
        requests.forEach((requester, request) -> takeCutIfCaughtUp(requester, request, phase, now));
    }

    /** Called when the state of the subscribers has been added to the cut. */
    void onCutTaken(ProcessId requester, long attempt, byte[] cut) {
        Request request = requests.get(requester);
        if (request != null && request.initialRequest.attempt() == attempt) {
            request.cut = cut;
            send(requester, attempt, 0, cut);
        }
    }

    void onJoined(ProcessId requester) {
        requests.remove(requester);
    }

    /** Takes the cut as soon as this process has all messages that the requester has. */
    private void takeCutIfCaughtUp(ProcessId requester, Request request, Phase phase, long now) {
        RemoteProcess remote = processes.remotes.get(requester);
        if (request.isTaken || remote == null || phase == Phase.JOINING) {
            return;
        }
        boolean isCaughtUp = phase == Phase.JOINED
                && request.initialRequest.delivered().entrySet().stream()
                        .allMatch(entry -> processes.reached(entry.getKey()) >= entry.getValue());
        if (!isCaughtUp && now - request.createdAt < MAX_CATCH_UP_WAIT) {
            effects.scheduleTick(now + RECHECK_INTERVAL);
            return;
        }
        request.isTaken = true;
        Map<ProcessId, Long> begin = processes.startingPoint();
        remote.startAfter(begin);
        Cut cut = new Cut(begin, processes.departed(), processes.reached(), Map.of());
        effects.takeCut(requester, request.initialRequest.attempt(), cut);
    }

    private void send(ProcessId requester, long attempt, int part, byte[] cut) {
        int parts = Math.max(1, (cut.length + SyncMessage.MAX_PART_BYTES - 1) / SyncMessage.MAX_PART_BYTES);
        if (part < parts) {
            int from = part * SyncMessage.MAX_PART_BYTES;
            int to = Math.min(cut.length, from + SyncMessage.MAX_PART_BYTES);
            Body bytes = Body.of(Arrays.copyOfRange(cut, from, to));
            effects.send(requester, new CutPart(attempt, part, parts, bytes));
        }
    }

    private static final class Request {

        private final CutRequest initialRequest;
        private final long createdAt;
        private long lastRequestedAt;
        private boolean isTaken;
        private byte @Nullable [] cut;

        Request(CutRequest initialRequest, long now) {
            this.initialRequest = initialRequest;
            this.createdAt = now;
        }
    }
}
