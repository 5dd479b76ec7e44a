package io.coordination.peer;

import io.coordination.ProcessId;
import io.coordination.peer.PeerMessage.Refused;
import io.coordination.peer.PeerMessage.Standing;

/** Sends the responses of one voter, for all its records. */
final class VoterResponder {

    final Membership member;
    /** No base at or below this value is granted for any resource. */
    long globalFloor;

    VoterResponder(Membership member, long floor) {
        this.member = member;
        this.globalFloor = floor;
    }

    Standing standing(long floor) {
        return new Standing(member.known().all(), Math.max(floor, globalFloor));
    }

    void send(ProcessId to, PeerMessage message) {
        member.out().answer(to, message);
    }

    void refuse(ProcessId from, String reason) {
        send(from, new Refused(member.node() + " refuses: " + reason));
    }
}
