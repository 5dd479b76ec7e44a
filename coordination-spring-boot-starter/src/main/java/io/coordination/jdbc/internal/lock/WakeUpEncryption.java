package io.coordination.jdbc.internal.lock;

import io.coordination.jdbc.LockTable;
import io.coordination.jdbc.internal.connection.Session;
import io.coordination.lock.SharedWakeUps;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.ConcurrencyFailureException;

/**
 * Encrypts wake-ups to hide them from database roles that may not read the lock table, because PostgreSQL delivers
 * notifications to every role. The key is stored in a row of that table, so that applications need no schema migration.
 * Thread-safe.
 *
 * <p>If the row is deleted, the next instance creates a new key. The other instances re-read the row after receiving a
 * wake-up that they cannot decrypt.
 */
public final class WakeUpEncryption {

    /** The id and lock name of the key row. */
    private static final String KEY_ROW_ID = "coordination-wake-up-key";

    /**
     * Limits how often the key is re-read, because wake-ups for other tables in the same database cannot be decrypted
     * either and may arrive constantly.
     */
    private static final long REREAD_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final String table;
    private volatile @Nullable WakeUpCipher cipher;
    private volatile boolean keyMayBeOutdated;
    private volatile long nextRereadAt = System.nanoTime();

    private WakeUpEncryption(LockTable table) {
        this.table = table.name();
    }

    /** Creates an instance and registers it with {@code wakeUps}, which then also accepts encrypted wake-ups. */
    public static WakeUpEncryption of(LockTable table, SharedWakeUps wakeUps) {
        WakeUpEncryption encryption = new WakeUpEncryption(table);
        wakeUps.addDecryptor(encryption::decrypt);
        return encryption;
    }

    public void readKeyIfNeeded(Session jdbc) {
        if (cipher == null) {
            cipher = new WakeUpCipher(readOrCreateKey(jdbc));
        } else if (keyMayBeOutdated && System.nanoTime() - nextRereadAt >= 0) {
            keyMayBeOutdated = false;
            nextRereadAt = System.nanoTime() + REREAD_INTERVAL_NANOS;
            cipher = new WakeUpCipher(readOrCreateKey(jdbc));
        }
    }

    /** Returns the notification payload for a wake-up. The key must already have been read. */
    public String text(WakeUp wakeUp) {
        return Objects.requireNonNull(cipher).encrypt(wakeUp.text());
    }

    private Optional<String> decrypt(String encrypted) {
        WakeUpCipher currentCipher = cipher;
        if (currentCipher == null) {
            // This instance has not requested any lock yet
            return Optional.empty();
        }
        Optional<String> text = currentCipher.decrypt(encrypted);
        if (text.isEmpty()) {
            keyMayBeOutdated = true;
        }
        return text;
    }

    private String readOrCreateKey(Session jdbc) {
        List<String> keys = readKey(jdbc);
        if (keys.isEmpty()) {
            // The maximum fencing token base prevents the cleanup of all starter versions from deleting the row
            jdbc.update(
                    "insert into " + table + " (" + TakeRules.COLUMNS + ") values (?, ?, ?, '', 0, '', ?, 0, '', 0, 0)"
                            + jdbc.dialect().ignoreDuplicateClause(),
                    KEY_ROW_ID,
                    KEY_ROW_ID,
                    WakeUpCipher.newKey(),
                    Long.MAX_VALUE);
            keys = readKey(jdbc);
        }
        if (keys.isEmpty()) {
            throw new ConcurrencyFailureException(
                    "The row " + KEY_ROW_ID + " of " + table + " was deleted while it was being read.");
        }
        return keys.get(0);
    }

    private List<String> readKey(Session jdbc) {
        return jdbc.query(
                "select lock_key from " + table + " where id = ?", (row, number) -> row.getString(1), KEY_ROW_ID);
    }
}
