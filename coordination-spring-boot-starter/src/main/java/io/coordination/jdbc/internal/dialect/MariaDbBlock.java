package io.coordination.jdbc.internal.dialect;

import java.util.List;
import java.util.stream.Stream;

/** MariaDB's compound statement, which runs several statements in one round trip on any connection. MySQL has none. */
public final class MariaDbBlock {

    /** The comment keeps the driver from preparing the block on the server, which rejects its parameters. */
    private static final String START = "/*client prepare*/ begin not atomic ";

    private MariaDbBlock() {}

    public static Sql of(List<Sql> statements) {
        return new Sql(START).addEach(statements, "; ", sql -> sql).add("; end");
    }

    static Sql withCommit(List<Sql> statements) {
        return of(
                Stream.concat(statements.stream(), Stream.of(new Sql("commit"))).toList());
    }

    static boolean isBlock(Sql statement) {
        return statement.text().startsWith(START);
    }
}
