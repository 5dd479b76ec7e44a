package io.coordination.spring.internal.cache;

import io.coordination.cache.internal.CacheLinks;
import io.coordination.lock.DistributedLockManager;
import io.coordination.spring.internal.lifecycle.FeatureRuntime;
import io.coordination.spring.internal.lifecycle.Lifecycles;
import io.coordination.spring.internal.lifecycle.Phases;

/** Exchanges evictions for as long as the links work. */
public record CacheRuntime(CoordinatedCaches caches, CacheLinks links, DistributedLockManager locks)
        implements FeatureRuntime {

    @Override
    public void register(Lifecycles lifecycles) {
        lifecycles
                .add("CacheLinks", Phases.RECEIVERS)
                .onFirstStart(() -> caches.coordinator().connect(links));
        lifecycles
                .add("Caches", Phases.CACHES)
                .ignoreTestPauses()
                .onEveryStart(() -> caches.start(locks))
                .onStop(caches::stop);
    }
}
