package io.coordination.jdbc;

import java.util.HexFormat;
import java.util.List;
import java.util.UUID;

/**
 * The keys of rows in the outbox. A key tells the cluster, and whether the message is in the log. Release 0.2 writes a UUID, and can
 * read any key. So the table needs no further column.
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

    /** Keys rise with the time, so that new rows share the pages of an index. */
    String logged(long time) {
        return ofLogged
                + HexFormat.of().toHexDigits(time)
                + HexFormat.of().toHexDigits(UUID.randomUUID().getLeastSignificantBits());
    }

    boolean isLogged(String key) {
        return key.startsWith(ofLogged);
    }

    /** The condition for rows of this cluster. Rows of release 0.2 belong to every cluster. */
    Sql isOwn() {
        return hasCluster
                ? new Sql("(id like ? or id not like '" + "_".repeat(CLUSTER_LENGTH) + ":%')", ofCluster + "%")
                : new Sql("1 = 1");
    }

    Sql isUnlogged() {
        return isOwn().add(" and id not like ?", ofLogged + "%");
    }

    /** The key of a row after it was copied into the log. */
    Sql asLogged() {
        return new Sql("concat(cast(? as char(" + ofLogged.length() + ")), right(id, 36))", ofLogged);
    }
}
