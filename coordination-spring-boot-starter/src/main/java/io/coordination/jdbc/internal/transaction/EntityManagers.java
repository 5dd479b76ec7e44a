package io.coordination.jdbc.internal.transaction;

import jakarta.persistence.EntityManager;
import org.jspecify.annotations.Nullable;
import org.springframework.orm.jpa.EntityManagerHolder;

/** Finds the entity managers that open-in-view or a transaction has bound to a thread. */
public final class EntityManagers {

    private EntityManagers() {}

    /** Returns the open entity manager of a resource that is bound to the thread, or null if it has none. */
    public static @Nullable EntityManager of(Object resource) {
        try {
            return resource instanceof EntityManagerHolder holder
                            && holder.getEntityManager().isOpen()
                    ? holder.getEntityManager()
                    : null;
        } catch (IllegalStateException statelessSession) {
            return null;
        }
    }
}
