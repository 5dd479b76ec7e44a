package io.coordination.peer;

import io.coordination.ProcessId;

/** The state that all state machines of one process share. They learn the newest incarnations from every response. */
record Membership(ProcessId self, PeerGroup group, PeerTimes times, Incarnations known, Outbox out) {

    static Membership of(ProcessId self, PeerGroup group, PeerTimes times, Outbox out) {
        return new Membership(self, group, times, new Incarnations(group), out);
    }

    String node() {
        return self.nodeId();
    }
}
