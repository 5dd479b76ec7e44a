package io.coordination.benchmarks.messages;

/** The implementations that are compared. */
enum Implementation {
    BASELINE("bare links, without ordering across senders (baseline)"),
    CAUSAL("**causal order**"),
    JGROUPS("JGroups over TCP, ordered per sender"),
    CAUSAL_ENCRYPTED("**causal order between discovered instances, encrypted**"),
    JGROUPS_TLS("JGroups over TLS, ordered per sender");

    private final String label;

    Implementation(String label) {
        this.label = label;
    }

    String label() {
        return label;
    }
}
