package io.coordination.benchmarks.jobs;

import io.coordination.benchmarks.stores.Store;
import io.coordination.benchmarks.stores.Tap;
import io.coordination.jdbc.JobTable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the requests on all connections by parsing the PostgreSQL or Redis wire protocol, so that no call from any
 * library is missed.
 */
public final class CallCounter implements Tap {

    private static final int POSTGRES_MAJOR_VERSION = 3;

    private final Store store;
    private final LongAdder roundTrips = new LongAdder();
    private final LongAdder statements = new LongAdder();
    private final LongAdder jobRowStatements = new LongAdder();

    public CallCounter(Store store) {
        this.store = store;
    }

    public CallCounts total() {
        return new CallCounts(roundTrips.sum(), statements.sum(), jobRowStatements.sum());
    }

    @Override
    public void read(InputStream requests) throws IOException {
        switch (store) {
            case POSTGRESQL -> readPostgres(new DataInputStream(requests));
            case REDIS -> readRedis(requests);
            case MARIADB -> throw new IllegalArgumentException("The store must be PostgreSQL or Redis.");
        }
    }

    private void readPostgres(DataInputStream in) throws IOException {
        // The startup message and the optional encryption request before it have no type byte
        int version;
        do {
            int length = in.readInt();
            version = in.readInt();
            byte[] unused = in.readNBytes(length - 2 * Integer.BYTES);
        } while (version >> Short.SIZE != POSTGRES_MAJOR_VERSION);

        Map<String, String> prepared = new HashMap<>();
        for (int type = in.read(); type >= 0; type = in.read()) {
            String body = new String(in.readNBytes(in.readInt() - Integer.BYTES), StandardCharsets.ISO_8859_1);
            String[] fields = body.split("\0", 3);
            switch (type) {
                case 'P' -> prepared.put(fields[0], fields[1]); // Parse
                case 'B' -> countSql(prepared.getOrDefault(fields[1], "")); // Bind
                case 'S' -> roundTrips.increment(); // Sync
                case 'Q' -> { // Query
                    countSql(fields[0]);
                    // The driver sends "begin" with the first statement
                    roundTrips.add(fields[0].startsWith("BEGIN") ? 0 : 1);
                }
                default -> {}
            }
        }
    }

    private void countSql(String sql) {
        statements.increment();
        jobRowStatements.add(sql.contains(JobTable.DEFAULT_NAME) ? 1 : 0);
    }

    /** Parses Redis commands, each of which is an array of length-prefixed strings. */
    private void readRedis(InputStream in) throws IOException {
        for (int argumentCount = readLength(in); argumentCount >= 0; argumentCount = readLength(in)) {
            boolean touchesJobRows = false;
            for (int i = 0; i < argumentCount; i++) {
                touchesJobRows |= new String(in.readNBytes(readLength(in) + 2), StandardCharsets.ISO_8859_1)
                        .endsWith(":jobs\r\n");
            }
            roundTrips.increment();
            statements.increment();
            jobRowStatements.add(touchesJobRows ? 1 : 0);
        }
    }

    /** Reads a line such as {@code *3} or {@code $12}. Returns -1 at the end of the stream. */
    private static int readLength(InputStream in) throws IOException {
        int length = 0;
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                return -1;
            }
            length = Character.isDigit(next) ? 10 * length + next - '0' : length;
        }
        return length;
    }
}
