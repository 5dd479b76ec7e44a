package io.coordination.benchmarks;

import io.coordination.benchmarks.annotation.AnnotationBenchmark;
import io.coordination.benchmarks.lock.LockBenchmark;
import io.coordination.benchmarks.report.Setting;
import io.coordination.benchmarks.report.Subject;
import io.coordination.benchmarks.report.Suite;
import java.util.List;
import java.util.Map;

/** Defines the benchmark suites and the implementations (subjects) that each suite compares. */
final class Suites {

    private static final List<Subject> LOCKS = List.of(
            lockSubject("reentrantLockFair", "`ReentrantLock`, fair, striped (reference)"),
            lockSubject("reentrantLockUnfair", "`ReentrantLock`, unfair, striped"),
            lockSubject("defaultLockRegistry", "`DefaultLockRegistry`"),
            lockSubject("lease", "**lease**"));

    private static final String REENTRANT_LOCK_NOTE =
            "A `ReentrantLock` has no lease, token, holder, wait limit or observer."
                    + " It is included as the best that the machine can achieve.";

    private Suites() {}

    static List<Suite> all() {
        return List.of(
                new Suite(
                        "uncontended",
                        "Acquiring and releasing an uncontended lock",
                        LOCKS,
                        List.of(setting("One thread, one name", 1, 1), setting("One thread, 1,024 names", 1, 1024)),
                        List.of(REENTRANT_LOCK_NOTE)),
                new Suite(
                        "contended",
                        "Acquiring and releasing a contended lock",
                        LOCKS,
                        List.of(
                                setting("2 threads, one name", 2, 1),
                                setting("8 threads, one name", 8, 1),
                                setting("32 threads, one name", 32, 1),
                                setting("2 threads, 1,024 names", 2, 1024),
                                setting("8 threads, 1,024 names", 8, 1024),
                                setting("32 threads, 1,024 names", 32, 1024)),
                        List.of(
                                REENTRANT_LOCK_NOTE,
                                "Times cover all threads together: the duration of the run divided by"
                                        + " its total number of operations.",
                                "Leases are granted in request order, as with a fair lock."
                                        + " An unfair lock, and the registry that is built from unfair locks,"
                                        + " let the running thread reacquire the lock before a waiter wakes up."
                                        + " This causes fewer context switches, but a waiter can be delayed"
                                        + " indefinitely.",
                                "In every subject except the lease, the 1,024 names share 256 locks.")),
                new Suite(
                        "annotation",
                        "Calling an annotated method",
                        List.of(
                                annotation("bare", "the method without an annotation", "bare"),
                                annotation("code", "programmatic acquire and release (reference)", "code"),
                                annotation("withLock", "**`@WithLock`**", "code"),
                                annotation("lock4j", "`@Lock4j`, one entry in a map", "code"),
                                annotation("shedLock", "`@SchedulerLock`, one entry in a map", "code"),
                                annotation(
                                        "codeWithKey",
                                        "programmatic acquire and release with a key (reference)",
                                        "codeWithKey"),
                                annotation("withLockAndKey", "**`@WithLock`** with a SpEL key", "codeWithKey"),
                                annotation("lock4jWithKey", "`@Lock4j` with a SpEL key", "codeWithKey"),
                                annotation("shedLockWithKey", "`@SchedulerLock` with SpEL in its name", "codeWithKey")),
                        List.of(new Setting("One thread", 1, Map.of())),
                        List.of(
                                "Meters and history are enabled, including for the programmatic calls.",
                                "The annotations of the other libraries are backed only by an entry in"
                                        + " a `ConcurrentHashMap`, with no expiry and no waiting."
                                        + " Their times therefore measure the annotation alone.")));
    }

    private static Subject lockSubject(String method, String label) {
        return new Subject(LockBenchmark.class, method, label, "reentrantLockFair");
    }

    private static Setting setting(String label, int threads, int lockNames) {
        return new Setting(label, threads, Map.of("names", Integer.toString(lockNames)));
    }

    private static Subject annotation(String method, String label, String reference) {
        return new Subject(AnnotationBenchmark.class, method, label, reference);
    }
}
