package io.coordination.jdbc.internal.fence;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;

/** @param ageMillis the time since {@code usedAt}, on the database's clock */
record FenceRow(long token, long usedAt, long ageMillis) {

    static final FenceRow MISSING = new FenceRow(0, -1, 0);

    /** A raise must keep its row from being deleted without looking like a commit, so it stores a time this long ago. */
    static final long RAISE_AGE_MILLIS = Duration.ofHours(12).toMillis();

    /** Reads the token, {@code used_at} and the current time in microseconds, from this column on. */
    static FenceRow read(ResultSet row, int column) throws SQLException {
        long usedAt = row.getLong(column + 1);
        return new FenceRow(row.getLong(column), usedAt, row.getLong(column + 2) / 1000 - usedAt);
    }

    boolean mayHaveCommitWithin(Duration time) {
        return ageMillis < time.toMillis() + RAISE_AGE_MILLIS / 2;
    }
}
