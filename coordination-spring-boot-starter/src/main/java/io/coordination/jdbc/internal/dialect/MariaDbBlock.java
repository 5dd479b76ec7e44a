package io.coordination.jdbc.internal.dialect;

import java.util.List;

/** MariaDB's compound statement, which runs several statements in one round trip. MySQL has none. A driver does not look into it, so it must never be used in the caller's transaction. */
public final class MariaDbBlock {

    /** The comment keeps the driver from preparing the block on the server, which rejects its parameters. */
    private static final String START = "/*client prepare*/ begin not atomic ";

    private MariaDbBlock() {}

    public static Sql of(List<Sql> statements) {
        return new Sql(START).addEach(statements, "; ", sql -> sql).add("; end");
    }

    static boolean isBlock(Sql statement) {
        return statement.text().startsWith(START);
    }
}
