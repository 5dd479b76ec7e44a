package io.coordination.benchmarks.stores;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** How threads choose the keys that they lock. */
enum KeyPattern {
    /** Each call uses a key that was never used before. */
    NEW,
    /** Each thread cycles through its own keys. */
    REUSED,
    /** All threads use one key. */
    HOT;

    static final int REUSED_KEYS_PER_THREAD = 5;

    private static final AtomicLong NEXT_KEY_NUMBER = new AtomicLong();

    static List<String> reusedKeys(int thread) {
        return IntStream.range(0, REUSED_KEYS_PER_THREAD)
                .mapToObj(number -> "reused-" + thread + "-" + number)
                .toList();
    }

    /** Creates a load whose threads are spread evenly over the lockers. */
    Load createLoad(int threads, List<Locker> lockers) {
        return new Load(threads, thread -> {
            Locker locker = lockers.get(thread % lockers.size());
            Supplier<String> keys = keySupplier(thread);
            return () -> locker.acquireAndRelease(keys.get());
        });
    }

    private Supplier<String> keySupplier(int thread) {
        return switch (this) {
            case NEW -> () -> "new-" + NEXT_KEY_NUMBER.incrementAndGet();
            case REUSED -> {
                List<String> threadKeys = reusedKeys(thread);
                AtomicInteger calls = new AtomicInteger();
                yield () -> threadKeys.get(calls.getAndIncrement() % threadKeys.size());
            }
            case HOT -> () -> "hot";
        };
    }
}
