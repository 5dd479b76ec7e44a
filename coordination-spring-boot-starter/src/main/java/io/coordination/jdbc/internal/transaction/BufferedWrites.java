package io.coordination.jdbc.internal.transaction;

import static io.coordination.jdbc.internal.transaction.OptionalLibraries.HAS_JPA;
import static io.coordination.jdbc.internal.transaction.OptionalLibraries.HAS_MYBATIS;

import org.apache.ibatis.session.ExecutorType;
import org.jspecify.annotations.Nullable;
import org.mybatis.spring.SqlSessionHolder;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Finds out whether a library holds writes of the thread's transaction that the database has not seen yet. */
final class BufferedWrites {

    private BufferedWrites() {}

    /**
     * Only Hibernate tells whether it has pending changes. Any other persistence context or batch counts as having some.
     *
     * @param hibernate null unless Hibernate commits the transaction
     */
    static boolean mayExist(@Nullable HibernateTransaction hibernate) {
        for (Object resource :
                TransactionSynchronizationManager.getResourceMap().values()) {
            if (HAS_MYBATIS
                    && resource instanceof SqlSessionHolder session
                    && session.getExecutorType() == ExecutorType.BATCH) {
                return true;
            }
            if (HAS_JPA
                    && resource instanceof EntityManagerHolder holder
                    && holder.isSynchronizedWithTransaction()
                    && (hibernate == null || !hibernate.isHeldBy(holder))) {
                return true;
            }
        }
        return hibernate != null && hibernate.mayHaveChanges();
    }
}
