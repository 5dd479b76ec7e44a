package io.coordination.jdbc.internal.message;

import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.jdbc.internal.schema.TableFormat;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;

/**
 * The keys of outbox rows. A key encodes the cluster and whether the message is in the log, so the table needs no extra
 * column. Release 0.2 has stored plain UUIDs.
 */
public final class OutboxKeys {

    private static final int CLUSTER_LENGTH = 12;

    private final boolean hasCluster;
    private final String clusterPrefix;
    private final String loggedPrefix;

    /** @param cluster empty to use the rows of all clusters */
    public OutboxKeys(String cluster) {
        hasCluster = !cluster.isEmpty();
        clusterPrefix = TableFormat.digest(List.of(cluster)).substring(0, CLUSTER_LENGTH) + ":";
        loggedPrefix = clusterPrefix + "log:";
    }

    public String newUnloggedKey() {
        return (hasCluster ? clusterPrefix : "") + UUID.randomUUID();
    }

    /** Creates the key of a message that is in the log. Keys increase over time, so that new rows share index pages. */
    String newLoggedKey(long time) {
        return loggedPrefix + newOrderedKey(time);
    }

    public static String newOrderedKey(long time) {
        return HexFormat.of().toHexDigits(time)
                + HexFormat.of().toHexDigits(UUID.randomUUID().getLeastSignificantBits());
    }

    boolean isLogged(String key) {
        return key.startsWith(loggedPrefix);
    }

    /** Returns the condition that matches this cluster's rows. Rows written by release 0.2 belong to every cluster. */
    public Sql clusterCondition() {
        return hasCluster
                ? new Sql("(id like ? or id not like '" + "_".repeat(CLUSTER_LENGTH) + ":%')", clusterPrefix + "%")
                : new Sql("1 = 1");
    }

    Sql unloggedCondition() {
        return clusterCondition().add(" and id not like ?", loggedPrefix + "%");
    }

    /** Returns the expression for a row's key once the row has been copied into the log. */
    Sql loggedKeyExpression() {
        return new Sql("concat(cast(? as char(" + loggedPrefix.length() + ")), right(id, 36))", loggedPrefix);
    }
}
