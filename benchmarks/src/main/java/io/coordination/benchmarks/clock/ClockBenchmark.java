package io.coordination.benchmarks.clock;

import io.coordination.causal.ClockOrder;
import io.coordination.causal.VectorClock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import scala.collection.immutable.TreeMap;

/** Compares a clock with a later one, and merges two concurrent clocks. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class ClockBenchmark {

    private static final long BASE_EVENT_COUNT = 1_000;

    /** The number of members in each clock. Every member has events. */
    @Param("3")
    public int members;

    private long[] earlierCounts = {};
    private long[] laterCounts = {};
    private long[] otherCounts = {};
    private VectorClock earlier = VectorClock.empty();
    private VectorClock later = VectorClock.empty();
    private VectorClock other = VectorClock.empty();
    private org.apache.pekko.cluster.VectorClock pekkoEarlier = createPekkoClock(List.of(), earlierCounts);
    private org.apache.pekko.cluster.VectorClock pekkoLater = pekkoEarlier;
    private org.apache.pekko.cluster.VectorClock pekkoOther = pekkoEarlier;

    @Setup
    public void createClocks() {
        List<String> names = new ArrayList<>();
        earlierCounts = new long[members];
        for (int i = 0; i < members; i++) {
            names.add("box-%03d".formatted(i));
            earlierCounts[i] = BASE_EVENT_COUNT + i;
        }
        laterCounts = earlierCounts.clone();
        otherCounts = earlierCounts.clone();
        for (int i = 0; i < members; i++) {
            laterCounts[i] += i % 2;
            otherCounts[i] += (i + 1) % 2;
        }
        VectorClock emptyClock = VectorClock.among(names);
        earlier = clock(emptyClock, names, earlierCounts);
        later = clock(emptyClock, names, laterCounts);
        other = clock(emptyClock, names, otherCounts);
        pekkoEarlier = createPekkoClock(names, earlierCounts);
        pekkoLater = createPekkoClock(names, laterCounts);
        pekkoOther = createPekkoClock(names, otherCounts);
    }

    @Benchmark
    public int compareArrays() {
        long[] left = earlierCounts;
        long[] right = laterCounts;
        boolean less = false;
        boolean greater = false;
        for (int i = 0; i < left.length; i++) {
            less |= left[i] < right[i];
            greater |= left[i] > right[i];
        }
        return (less ? 1 : 0) + (greater ? 2 : 0);
    }

    @Benchmark
    public ClockOrder compare() {
        return earlier.compare(later);
    }

    @Benchmark
    public Object comparePekko() {
        return pekkoEarlier.compareTo(pekkoLater);
    }

    @Benchmark
    public long[] mergeArrays() {
        long[] left = laterCounts;
        long[] right = otherCounts;
        long[] merged = new long[left.length];
        for (int i = 0; i < merged.length; i++) {
            merged[i] = Math.max(left[i], right[i]);
        }
        return merged;
    }

    @Benchmark
    public VectorClock merge() {
        return later.merge(other);
    }

    @Benchmark
    public Object mergePekko() {
        return pekkoLater.merge(pekkoOther);
    }

    private static VectorClock clock(VectorClock emptyClock, List<String> names, long[] counts) {
        VectorClock clock = emptyClock;
        for (int i = 0; i < counts.length; i++) {
            clock = clock.with(names.get(i), counts[i]);
        }
        return clock;
    }

    /** Uses an API that is internal to Pekko but accessible from Java. */
    private static org.apache.pekko.cluster.VectorClock createPekkoClock(List<String> names, long[] counts) {
        TreeMap<String, Object> versions = org.apache.pekko.cluster.VectorClock.apply$default$1();
        for (int i = 0; i < counts.length; i++) {
            versions = versions.updated(names.get(i), counts[i]);
        }
        return org.apache.pekko.cluster.VectorClock.apply(versions);
    }
}
