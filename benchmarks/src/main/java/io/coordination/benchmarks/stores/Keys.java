package io.coordination.benchmarks.stores;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** How threads choose the keys that they lock. */
enum Keys {
    /** Each call uses a key that was never used before. */
    NEW,
    /** Each thread cycles through its own keys. */
    REUSED,
    /** All threads use one key. */
    HOT;

    static final int REUSED_PER_THREAD = 5;

    private static final AtomicLong NEXT_NEW = new AtomicLong();

    static List<String> reusedBy(int thread) {
        return IntStream.range(0, REUSED_PER_THREAD)
                .mapToObj(number -> "reused-" + thread + "-" + number)
                .toList();
    }

    /** Creates a load whose threads are spread evenly over the lockers. */
    Load load(int threads, List<Locker> lockers) {
        return new Load(threads, thread -> {
            Locker locker = lockers.get(thread % lockers.size());
            Supplier<String> keys = keysOf(thread);
            return () -> locker.acquireAndRelease(keys.get());
        });
    }

    private Supplier<String> keysOf(int thread) {
        return switch (this) {
            case NEW -> () -> "new-" + NEXT_NEW.incrementAndGet();
            case REUSED -> {
                List<String> threadKeys = reusedBy(thread);
                AtomicInteger calls = new AtomicInteger();
                yield () -> threadKeys.get(calls.getAndIncrement() % threadKeys.size());
            }
            case HOT -> () -> "hot";
        };
    }
}
