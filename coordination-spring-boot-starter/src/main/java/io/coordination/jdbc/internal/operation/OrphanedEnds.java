package io.coordination.jdbc.internal.operation;

import io.coordination.jdbc.internal.dialect.Sql;
import io.coordination.runtime.SecureNonces;
import java.util.List;
import java.util.Map;

/**
 * Finds end records whose steps are gone. An owner that was paused for longer than the retention period writes them.
 * The table may have millions of rows, so each call checks only the next page. Thread-safe.
 */
public final class OrphanedEnds {

    private static final int PAGE_SIZE = 200;

    private final JournalTables tables;

    /** Ids begin with random digits. A random start lets short-lived instances cover the whole table together. */
    private volatile String lastChecked = new SecureNonces().hex().substring(0, 4);

    public OrphanedEnds(JournalTables tables) {
        this.tables = tables;
    }

    public List<String> findInNextPage() {
        List<Map.Entry<String, Boolean>> page = tables.query(
                dialect -> new Sql(
                        "select e.id, (select s.id from " + tables.step + " s where s.id = e.id) from " + tables.end
                                + " e where e.id > ? order by e.id" + dialect.limit(PAGE_SIZE),
                        lastChecked),
                (row, index) -> Map.entry(row.getString(1), row.getString(2) == null));
        lastChecked = page.size() < PAGE_SIZE ? "" : page.get(PAGE_SIZE - 1).getKey();
        return page.stream().filter(Map.Entry::getValue).map(Map.Entry::getKey).toList();
    }
}
