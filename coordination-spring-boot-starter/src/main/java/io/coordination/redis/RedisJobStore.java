package io.coordination.redis;

import io.coordination.Internal;
import io.coordination.job.JobStore;
import io.coordination.job.JobStore.Change;
import io.coordination.job.JobStore.Rows;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/**
 * Stores all jobs of an application in one Redis hash, which does not expire. Each call runs a single script.
 *
 * @hidden
 */
@Internal
public final class RedisJobStore implements JobStore {

    private static final Script READ = Script.read("read-jobs");
    private static final Script REPLACE = Script.read("replace-jobs");
    private static final Script DELETE = Script.read("delete-jobs");
    private static final Pattern VERSION = Pattern.compile("(\\d{1,18})\n");

    private final RedisDriver redis;
    private final List<String> keys;

    /** Creates a store. Instances with the same prefix share their jobs. */
    public RedisJobStore(RedisConnectionFactory connections, String prefix) {
        this.redis = DedicatedRedisConnections.of(connections).mainDriver();
        this.keys = List.of(prefix + ":jobs");
    }

    @Override
    public Rows read(List<String> jobs) {
        List<String> reply = readFields("row:", jobs);
        Map<String, Row> rows = new HashMap<>();
        for (int i = 0; i < jobs.size(); i++) {
            String row = reply.get(i + 2);
            Matcher version = VERSION.matcher(row);
            if (version.lookingAt()) {
                rows.put(jobs.get(i), new Row(Long.parseLong(version.group(1)), row.substring(version.end())));
            }
        }
        return new Rows(
                Instant.ofEpochSecond(Long.parseLong(reply.get(0)), Long.parseLong(reply.get(1)) * 1_000), rows);
    }

    @Override
    public Set<String> replace(List<Change> changes) {
        List<String> arguments = new ArrayList<>(List.of(Integer.toString(HISTORY_LENGTH)));
        for (Change change : changes) {
            String row = change.next().version() + "\n" + change.next().state();
            arguments.addAll(List.of(change.job(), Long.toString(change.expected()), row, change.history()));
        }
        List<?> reply = redis.call(REPLACE, keys, arguments.toArray(String[]::new));
        return IntStream.range(0, changes.size())
                .filter(i -> String.valueOf(reply.get(i)).equals("1"))
                .mapToObj(i -> changes.get(i).job())
                .collect(Collectors.toSet());
    }

    @Override
    public Map<String, String> histories(List<String> jobs) {
        List<String> reply = readFields("history:", jobs);
        return IntStream.range(0, jobs.size())
                .filter(i -> !reply.get(i + 2).isEmpty())
                .boxed()
                .collect(Collectors.toMap(jobs::get, i -> reply.get(i + 2)));
    }

    @Override
    public void deleteOlderThan(long version) {
        String cursor = "0";
        do {
            cursor = String.valueOf(
                    redis.call(DELETE, keys, cursor, Long.toString(version)).get(0));
        } while (!cursor.equals("0"));
    }

    private List<String> readFields(String fieldPrefix, List<String> jobs) {
        return redis
                .call(READ, keys, jobs.stream().map(job -> fieldPrefix + job).toArray(String[]::new))
                .stream()
                .map(String::valueOf)
                .toList();
    }
}
