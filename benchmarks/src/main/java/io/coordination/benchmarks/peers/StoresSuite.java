package io.coordination.benchmarks.peers;

import io.coordination.benchmarks.loopback.Quiet;
import io.coordination.benchmarks.peers.Locks.Client;
import io.coordination.benchmarks.report.Goals;
import io.coordination.benchmarks.report.Machine;
import io.coordination.benchmarks.report.Page;
import io.coordination.benchmarks.report.Spread;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import org.redisson.Redisson;

/** Leases in a database and in Redis, beside what else keeps locks there, each with a server of its own. */
public final class StoresSuite {

    /** Iterations until the code is compiled. Before that, the compiler takes one of two cores. */
    private static final int FIRST_WARM_UP = 20;

    private static final int WARM_UP = 5;
    private static final int NAMES = 1_000;

    private enum Subject {
        RAW_REDIS("two bare commands of Redis (limit)", RawCommands::new, true),
        REDIS("**lease**, Redis", () -> StoreLocks.onRedis(new Redis(), Locks.INSTANCES), false),
        REDISSON("Redisson `RLock`", RedissonLocks::new, false),
        REGISTRY("`RedisLockRegistry`", RegistryLocks::new, false),
        RAW_POSTGRES(
                "two bare updates of PostgreSQL (limit)", () -> new RawStatements(Database.postgres(), NAMES), true),
        POSTGRES("**lease**, PostgreSQL", () -> StoreLocks.onDatabase(Database.postgres()), false),
        JDBC_REGISTRY("`JdbcLockRegistry`, PostgreSQL", JdbcRegistryLocks::new, false),
        SHEDLOCK("ShedLock, PostgreSQL", ShedLocks::new, false),
        RAW_MARIADB("two bare updates of MariaDB (limit)", () -> new RawStatements(Database.mariaDb(), NAMES), true),
        MARIADB("**lease**, MariaDB", () -> StoreLocks.onDatabase(Database.mariaDb()), true),
        RAW_H2("two bare updates of H2 (limit)", () -> new RawStatements(Database.h2(), NAMES), true),
        H2("**lease**, H2", () -> StoreLocks.onDatabase(Database.h2()), true),
        OUR_PROVIDER(
                "**`CoordinationLockProvider`**, PostgreSQL",
                () -> StoreLocks.onDatabase(Database.postgres()).asLockProvider(),
                true),
        OUR_JDBC_REGISTRY(
                "**`CoordinationLockRegistry`**, PostgreSQL",
                () -> StoreLocks.onDatabase(Database.postgres()).asLockRegistry(),
                true),
        OUR_REDIS_REGISTRY(
                "**`CoordinationLockRegistry`**, Redis",
                () -> StoreLocks.onRedis(new Redis(), Locks.INSTANCES).asLockRegistry(),
                true);

        private interface Start {
            Locks now() throws Exception;
        }

        final String label;
        final Start start;
        final boolean isForOne;

        Subject(String label, Start start, boolean isForOne) {
            this.label = label;
            this.start = start;
            this.isForOne = isForOne;
        }
    }

    private enum Setting {
        ONE("One client", 1, 1),
        BUSY("One client beside a busy core", 1, 1),
        SPREAD("One client, 1,000 names", 1, 1),
        EIGHT("8 clients of one instance, one name", 1, 8),
        MANY("32 clients of one instance, one name", 1, 32),
        TWO("2 instances with 8 clients each, one name", 2, 8),
        INSTANCES("3 instances with 8 clients each, one name", 3, 8);

        final String label;
        final int instances;
        final int clients;

        Setting(String label, int instances, int clients) {
            this.label = label;
            this.instances = instances;
            this.clients = clients;
        }
    }

    /**
     * @param calls of the server, for each lock
     * @param leastServed the part of all locks that the instance got that got least
     */
    private record Counted(Trial trial, double calls, double leastServed) {}

    private final int rounds;
    private final Duration iteration;

    public StoresSuite(int rounds, Duration iteration) {
        this.rounds = rounds;
        this.iteration = iteration;
    }

    public Page run() throws Exception {
        Quiet.please();
        Page page = new Page("Locks in a database and in Redis");
        page.list(
                List.of(
                        "Redisson " + Machine.version(Redisson.class)
                                + ". Each subject has a server of its own on this machine, without replicas, reached over TCP. The subjects take turns in each round. No server waits for the disk. MariaDB has `useServerPrepStmts=true`; H2 runs in the same JVM, and its calls are not counted.",
                        "A lease renews itself, has a token that rises, and is handed over between clients of one instance without the server, for 20 ms or 8 times at most once another instance waits.",
                        "With one name, a lease is mostly released and taken again in one call of the server. With 1,000 names it needs two.",
                        "The lock is given back at once: only the lease's call returns before the server has answered, which is why its second column is shorter."));
        Map<Setting, Map<Subject, List<Counted>>> all = new EnumMap<>(Setting.class);
        Map<Subject, Locks> subjects = new EnumMap<>(Subject.class);
        try {
            for (Subject subject : Subject.values()) {
                subjects.put(subject, subject.start.now());
            }
            for (Locks locks : subjects.values()) {
                Trial unused = load(locks, Setting.ONE).run(iteration.multipliedBy(FIRST_WARM_UP));
            }
            for (Setting setting : Setting.values()) {
                all.put(setting, measure(subjects, setting));
            }
        } finally {
            for (Locks locks : subjects.values()) {
                locks.close();
            }
        }
        all.forEach((setting, trials) -> page.table(
                setting.label,
                List.of(
                        "",
                        "locks per second",
                        "take, µs",
                        "99th percentile",
                        "give back, µs",
                        "calls of the server for each",
                        "part of the instance that got least"),
                rows(trials)));
        Map<Subject, List<Counted>> one = all.getOrDefault(Setting.ONE, Map.of());
        Map<Subject, List<Counted>> eight = all.getOrDefault(Setting.EIGHT, Map.of());
        Map<Subject, List<Counted>> two = all.getOrDefault(Setting.TWO, Map.of());
        Map<Subject, List<Counted>> several = all.getOrDefault(Setting.INSTANCES, Map.of());
        Goals goals = new Goals();
        for (Setting setting : List.of(Setting.ONE, Setting.BUSY, Setting.SPREAD)) {
            Map<Subject, List<Counted>> alone = all.getOrDefault(setting, Map.of());
            goals.atLeast(
                            setting.label + ": of the bare commands of Redis",
                            0.8,
                            ratio(alone, Subject.REDIS, Subject.RAW_REDIS))
                    .atLeast(
                            setting.label + ": of `RedisLockRegistry`",
                            1,
                            ratio(alone, Subject.REDIS, Subject.REGISTRY))
                    .atLeast(
                            setting.label + ": of the bare updates of PostgreSQL",
                            0.8,
                            ratio(alone, Subject.POSTGRES, Subject.RAW_POSTGRES))
                    .atLeast(
                            setting.label + ": of those of MariaDB",
                            0.8,
                            ratio(alone, Subject.MARIADB, Subject.RAW_MARIADB))
                    .atLeast(setting.label + ": of those of H2", 0.8, ratio(alone, Subject.H2, Subject.RAW_H2))
                    .atLeast(setting.label + ": of ShedLock", 1, ratio(alone, Subject.POSTGRES, Subject.SHEDLOCK));
        }
        goals.atLeast("of Redisson, one client", 1, ratio(one, Subject.REDIS, Subject.REDISSON))
                .atLeast("of `JdbcLockRegistry`, one client", 2, ratio(one, Subject.POSTGRES, Subject.JDBC_REGISTRY))
                .atLeast("of Redisson, 8 clients of one instance", 20, ratio(eight, Subject.REDIS, Subject.REDISSON))
                .atLeast("of Redisson, 2 instances", 1, ratio(two, Subject.REDIS, Subject.REDISSON))
                .atLeast("part of the second of 2 instances, Redis", 1 / 3.0, leastServed(two, Subject.REDIS))
                .atLeast("part of the second of 2 instances, PostgreSQL", 1 / 3.0, leastServed(two, Subject.POSTGRES))
                .atLeast("of Redisson, 3 instances", 1, ratio(several, Subject.REDIS, Subject.REDISSON))
                .atLeast("our provider, of ShedLock's", 1, ratio(one, Subject.OUR_PROVIDER, Subject.SHEDLOCK))
                .atLeast(
                        "our registry, of `JdbcLockRegistry`",
                        1,
                        ratio(one, Subject.OUR_JDBC_REGISTRY, Subject.JDBC_REGISTRY))
                .atLeast(
                        "our registry, of `RedisLockRegistry`",
                        1,
                        ratio(one, Subject.OUR_REDIS_REGISTRY, Subject.REGISTRY))
                .addTo(page);
        return page;
    }

    private Map<Subject, List<Counted>> measure(Map<Subject, Locks> subjects, Setting setting) throws Exception {
        Thread busy = new Thread(() -> {
            while (setting == Setting.BUSY && !Thread.interrupted()) {
                Thread.onSpinWait();
            }
        });
        busy.start();
        try {
            return trials(subjects, setting);
        } finally {
            busy.interrupt();
        }
    }

    private static Load load(Locks locks, Setting setting) throws Exception {
        List<Client> clients = new ArrayList<>();
        for (int instance = 0; instance < setting.instances; instance++) {
            for (int i = 0; i < setting.clients; i++) {
                clients.add(locks.client(instance));
            }
        }
        return new Load(clients, setting == Setting.SPREAD ? NAMES : 1);
    }

    /** The subjects take turns in each round, so that a machine that grows slower does so for all. */
    private Map<Subject, List<Counted>> trials(Map<Subject, Locks> subjects, Setting setting) throws Exception {
        Map<Subject, Load> loads = new EnumMap<>(Subject.class);
        Map<Subject, Long> counted = new EnumMap<>(Subject.class);
        for (Map.Entry<Subject, Locks> each : subjects.entrySet()) {
            if (setting.clients == 1 || !each.getKey().isForOne) {
                Load load = load(each.getValue(), setting);
                Trial unused = load.run(iteration.multipliedBy(WARM_UP));
                loads.put(each.getKey(), load);
                counted.put(each.getKey(), each.getValue().calls());
            }
        }
        Map<Subject, List<Counted>> trials = new EnumMap<>(Subject.class);
        Duration length = iteration.multipliedBy(3);
        for (int round = 0; round < rounds; round++) {
            for (Map.Entry<Subject, Load> each : loads.entrySet()) {
                Subject subject = each.getKey();
                Trial trial = each.getValue().run(length);
                long total = Objects.requireNonNull(subjects.get(subject)).calls();
                double calls = (total - Objects.requireNonNull(counted.put(subject, total)))
                        / (trial.perSecond() * length.toMillis() / 1_000);
                System.out.println(setting + " " + subject + " " + trial + ", calls " + calls);
                trials.computeIfAbsent(subject, first -> new ArrayList<>())
                        .add(new Counted(trial, calls, trial.leastServed(setting.instances)));
            }
        }
        return trials;
    }

    private static List<List<String>> rows(Map<Subject, List<Counted>> trials) {
        List<List<String>> rows = new ArrayList<>();
        trials.forEach((subject, own) -> rows.add(List.of(
                subject.label,
                Spread.of(values(own, each -> each.trial().perSecond())).inWords(),
                middle(own, one -> one.trial().take()),
                middle(own, one -> one.trial().takeAtWorst()),
                middle(own, one -> one.trial().giveBack()),
                middle(own, Counted::calls),
                middle(own, Counted::leastServed))));
        return rows;
    }

    private static Spread ratio(Map<Subject, List<Counted>> all, Subject one, Subject other) {
        return Spread.ofPairs(
                values(all.getOrDefault(one, List.of()), each -> each.trial().perSecond()),
                values(all.getOrDefault(other, List.of()), each -> each.trial().perSecond()),
                (mine, theirs) -> mine / theirs);
    }

    private static Spread leastServed(Map<Subject, List<Counted>> all, Subject subject) {
        return Spread.of(values(all.getOrDefault(subject, List.of()), Counted::leastServed));
    }

    private static String middle(List<Counted> all, ToDoubleFunction<Counted> value) {
        return Spread.number(Spread.of(values(all, value)).median());
    }

    private static List<Double> values(List<Counted> all, ToDoubleFunction<Counted> value) {
        return all.stream().mapToDouble(value).boxed().toList();
    }
}
