package io.coordination.peer;

import io.coordination.ProcessId;

/** The state that all machines of one process share. They learn the newest incarnations from every answer. */
record Membership(ProcessId self, PeerGroup group, PeerTimes times, Incarnations known, Rules rules, Outbox out) {

    static Membership of(ProcessId self, PeerGroup group, PeerTimes times, Rules rules, Outbox out) {
        return new Membership(self, group, times, rules.incarnations(group), rules, out);
    }

    String node() {
        return self.nodeId();
    }
}
