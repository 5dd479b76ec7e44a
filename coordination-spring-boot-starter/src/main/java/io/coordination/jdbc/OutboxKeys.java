package io.coordination.jdbc;

import java.util.HexFormat;
import java.util.List;
import java.util.UUID;

/**
 * The keys of outbox rows. A key encodes the cluster and whether the message is in the log, so the table needs no extra
 * column. Release 0.2 writes plain UUIDs and can read any key.
 */
final class OutboxKeys {

    private static final int CLUSTER_LENGTH = 12;

    private final boolean hasCluster;
    private final String ofCluster;
    private final String ofLogged;

    /** @param cluster empty to use the rows of all clusters */
    OutboxKeys(String cluster) {
        hasCluster = !cluster.isEmpty();
        ofCluster = TableFormat.digest(List.of(cluster)).substring(0, CLUSTER_LENGTH) + ":";
        ofLogged = ofCluster + "log:";
    }

    String unlogged() {
        return (hasCluster ? ofCluster : "") + UUID.randomUUID();
    }

    /** Keys increase over time, so that new rows share index pages. */
    String logged(long time) {
        return ofLogged
                + HexFormat.of().toHexDigits(time)
                + HexFormat.of().toHexDigits(UUID.randomUUID().getLeastSignificantBits());
    }

    boolean isLogged(String key) {
        return key.startsWith(ofLogged);
    }

    /** Returns the condition that matches this cluster's rows. Rows written by release 0.2 belong to every cluster. */
    Sql isOwn() {
        return hasCluster
                ? new Sql("(id like ? or id not like '" + "_".repeat(CLUSTER_LENGTH) + ":%')", ofCluster + "%")
                : new Sql("1 = 1");
    }

    Sql isUnlogged() {
        return isOwn().add(" and id not like ?", ofLogged + "%");
    }

    /** Returns the expression for a row's key once the row has been copied into the log. */
    Sql asLogged() {
        return new Sql("concat(cast(? as char(" + ofLogged.length() + ")), right(id, 36))", ofLogged);
    }
}
