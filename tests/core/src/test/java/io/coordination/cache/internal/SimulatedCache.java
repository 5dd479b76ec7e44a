package io.coordination.cache.internal;

import java.util.Map;

/** Maps keys to the versions of their rows. A negative version is uncommitted. */
final class SimulatedCache implements CacheRegion {

    final Map<Integer, Integer> entries;

    /** Differs between the versions of the application, which then have different hashes for a key. */
    int keyStructure;

    private final long id;
    private final boolean isShared;
    private final Runnable delay;
    private final CacheCounts counts = new CacheCounts();

    /** @param delay runs before and after each change; lets other threads run, or throws */
    SimulatedCache(long id, boolean isShared, Map<Integer, Integer> entries, Runnable delay) {
        this.id = id;
        this.isShared = isShared;
        this.entries = entries;
        this.delay = delay;
    }

    Slot slot(int key) {
        return new Slot(this, key);
    }

    @Override
    public long id() {
        return id;
    }

    @Override
    public CacheCounts counts() {
        return counts;
    }

    @Override
    public boolean isShared() {
        return isShared;
    }

    @Override
    public boolean recognizes(long keyHash) {
        return keyHash >> 32 == keyStructure;
    }

    @Override
    public void evict(long keyHash, long valueHash) {
        if (!isShared
                && recognizes(keyHash)
                && slot((int) keyHash).isPortable()
                && valueHash != entries.getOrDefault((int) keyHash, -2) + 1) {
            slot((int) keyHash).remove();
        }
    }

    @Override
    public boolean isClearable() {
        return true;
    }

    @Override
    public void clear(ClearReason reason) {
        delay.run();
        entries.clear();
    }

    record Slot(SimulatedCache region, int key) implements CacheSlot {

        @Override
        public long keyHash() {
            return (long) region.keyStructure << 32 | key;
        }

        @Override
        public boolean isPortable() {
            return region.isShared || key != 0;
        }

        @Override
        public long hashOf(Object value) {
            return (int) value + 1L;
        }

        @Override
        public void put(Object value) {
            if ((int) value < 0) {
                throw new AssertionError("an uncommitted value is cached");
            }
            region.delay.run();
            region.entries.put(key, (int) value);
            region.delay.run();
        }

        @Override
        public void remove() {
            region.delay.run();
            region.entries.remove(key);
        }
    }
}
