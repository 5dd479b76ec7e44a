package io.coordination.benchmarks.messages;

/** What is measured side by side. */
enum Contender {
    LIMIT("the links alone, no order between them (limit)"),
    CAUSAL("**causal order**"),
    JGROUPS("JGroups over TCP, order by sender"),
    COPIES("**causal order between encrypted copies**"),
    JGROUPS_TLS("JGroups over TLS, order by sender");

    private final String label;

    Contender(String label) {
        this.label = label;
    }

    String label() {
        return label;
    }
}
