package io.coordination.peer;

import io.coordination.ProcessId;

/** The state that all state machines of one process share. They update the known incarnations from every response. */
record PeerContext(ProcessId self, PeerGroup group, PeerTimes times, Incarnations knownIncarnations, Outbox outbox) {

    static PeerContext of(ProcessId self, PeerGroup group, PeerTimes times, Outbox outbox) {
        return new PeerContext(self, group, times, new Incarnations(group), outbox);
    }

    String node() {
        return self.nodeId();
    }
}
