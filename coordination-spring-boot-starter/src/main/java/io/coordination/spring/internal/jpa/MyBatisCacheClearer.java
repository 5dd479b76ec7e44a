package io.coordination.spring.internal.jpa;

import io.coordination.lock.Lease;
import io.coordination.lock.LockedWorkListener;
import org.mybatis.spring.SqlSessionHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Clears the caches of the thread's MyBatis sessions. These caches return the first result for a repeated query, and
 * hold no pending changes.
 */
public final class MyBatisCacheClearer implements LockedWorkListener {

    @Override
    public void beforeWork(Lease lease) {
        for (Object resource :
                TransactionSynchronizationManager.getResourceMap().values()) {
            if (resource instanceof SqlSessionHolder holder) {
                holder.getSqlSession().clearCache();
            }
        }
    }
}
