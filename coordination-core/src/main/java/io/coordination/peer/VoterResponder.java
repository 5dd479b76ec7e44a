package io.coordination.peer;

import io.coordination.ProcessId;
import io.coordination.peer.PeerMessage.Refused;
import io.coordination.peer.PeerMessage.Standing;

/** Sends the responses of one voter, for all its records. */
final class VoterResponder {

    final PeerContext context;
    /** No fencing token base at or below this value is granted for any resource. */
    long globalFloor;

    VoterResponder(PeerContext context, long floor) {
        this.context = context;
        this.globalFloor = floor;
    }

    Standing standing(long floor) {
        return new Standing(context.knownIncarnations().all(), Math.max(floor, globalFloor));
    }

    void send(ProcessId to, PeerMessage message) {
        context.outbox().sendResponse(to, message);
    }

    void refuse(ProcessId from, String reason) {
        send(from, new Refused(context.node() + " refuses: " + reason));
    }
}
