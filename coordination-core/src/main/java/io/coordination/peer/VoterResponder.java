package io.coordination.peer;

import io.coordination.ProcessId;
import io.coordination.peer.PeerMessage.Refused;
import io.coordination.peer.PeerMessage.Standing;

/** Sends the responses of one voter, for all its records. */
final class VoterResponder {

    final PeerContext membership;
    /** No fencing token base at or below this value is granted for any resource. */
    long globalFloor;

    VoterResponder(PeerContext membership, long floor) {
        this.membership = membership;
        this.globalFloor = floor;
    }

    Standing standing(long floor) {
        return new Standing(membership.known().all(), Math.max(floor, globalFloor));
    }

    void send(ProcessId to, PeerMessage message) {
        membership.outbox().sendResponse(to, message);
    }

    void refuse(ProcessId from, String reason) {
        send(from, new Refused(membership.node() + " refuses: " + reason));
    }
}
