package io.coordination.spring.internal.jpa;

import io.coordination.jdbc.internal.transaction.ThreadTransaction;
import io.coordination.runtime.internal.WarningLimit;
import io.coordination.spring.internal.annotation.ArgumentCheck;
import io.coordination.spring.internal.annotation.MethodCall;
import io.coordination.spring.internal.annotation.MethodNames;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.hibernate.Hibernate;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.PreInsertEvent;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.util.ObjectUtils;

/**
 * Warns if a locked method gets a detached entity, whose values are older than the lock. A new entity with an assigned
 * id looks the same, so the warning waits until the call has succeeded without inserting it. Thread-safe.
 */
public final class DetachedArguments implements ArgumentCheck {

    private static final Logger log = LoggerFactory.getLogger("io.coordination.lock");

    private record Row(String entityName, Object id) {}

    /** The arguments of the thread's calls that have not been inserted so far. */
    private final ThreadLocal<Map<Method, Row>> candidates = ThreadLocal.withInitial(HashMap::new);

    private final Set<Object> observedFactories = new HashSet<>();
    private final WarningLimit warnings = new WarningLimit();
    private final ObjectProvider<EntityManagerFactory> factories;

    public DetachedArguments(ObjectProvider<EntityManagerFactory> factories) {
        this.factories = factories;
    }

    @Override
    public MethodCall around(Method method, MethodCall call) {
        int[] checked = Stream.of(new AnnotatedMethod(method).getMethodParameters())
                .filter(DetachedArguments::mayBeLoadedEntity)
                .mapToInt(MethodParameter::getParameterIndex)
                .toArray();
        if (checked.length == 0) {
            return call;
        }
        return invocation -> {
            Row row = warnings.isUnused(method) ? findDetached(invocation.getArguments(), checked) : null;
            if (row == null || candidates.get().putIfAbsent(method, row) != null) {
                return call.run(invocation);
            }
            try {
                Object result = call.run(invocation);
                warnAfterCommit(method);
                return result;
            } catch (Throwable failure) {
                candidates.get().remove(method);
                throw failure;
            }
        };
    }

    /** The body of a request is the client's edit. */
    private static boolean mayBeLoadedEntity(MethodParameter parameter) {
        return !BeanUtils.isSimpleProperty(parameter.getParameterType())
                && !MergedAnnotations.from(parameter.getParameterAnnotations())
                        .isPresent("org.springframework.web.bind.annotation.RequestBody");
    }

    private void warnAfterCommit(Method method) {
        ThreadTransaction transaction = ThreadTransaction.open();
        if (transaction == null) {
            warn(method, candidates.get().remove(method));
            return;
        }
        transaction.register(new TransactionSynchronization() {
            @Override
            public void afterCompletion(int status) {
                Row row = candidates.get().remove(method);
                if (status == STATUS_COMMITTED) {
                    warn(method, row);
                }
            }
        });
    }

    private void warn(Method method, @Nullable Row row) {
        if (row != null && warnings.once(method)) {
            log.warn(
                    "{} gets a detached entity of type {}, whose values are older than its lock. A decision or a write that uses them can lose an update. Pass the id, and load the entity inside the lock. This is logged once for each method.",
                    MethodNames.describe(method),
                    row.entityName());
        }
    }

    private @Nullable Row findDetached(@Nullable Object[] arguments, int[] checked) {
        try {
            for (int index : checked) {
                Object value = firstElement(ObjectUtils.unwrapOptional(arguments[index]));
                if (value != null
                        && AnnotationUtils.findAnnotation(value.getClass(), Entity.class) != null
                        && Hibernate.isInitialized(value)) {
                    Object entity = Hibernate.unproxy(value);
                    Row row = isManaged(entity) ? null : rowOf(entity);
                    if (row != null) {
                        return row;
                    }
                }
            }
        } catch (RuntimeException | LinkageError failure) {
            log.debug("The arguments of a locked method could not be checked", failure);
        }
        return null;
    }

    private static @Nullable Object firstElement(@Nullable Object value) {
        Object container = value instanceof Object[] array ? Arrays.asList(array) : value;
        return container instanceof Collection<?> elements && Hibernate.isInitialized(elements) && !elements.isEmpty()
                ? elements.iterator().next()
                : value;
    }

    private static boolean isManaged(Object entity) {
        return PersistenceContextRefresher.sessions().stream()
                .anyMatch(bound -> bound instanceof SessionImplementor session
                        && session.getPersistenceContextInternal().isEntryFor(entity));
    }

    /** Returns null if the entity has no id yet, or cannot change. */
    private @Nullable Row rowOf(Object entity) {
        for (EntityManagerFactory bean : factories) {
            SessionFactoryImplementor factory = bean.unwrap(SessionFactoryImplementor.class);
            EntityPersister type = factory.getMappingMetamodel().findEntityDescriptor(entity.getClass());
            Object id = type != null && type.isMutable()
                    ? bean.getPersistenceUnitUtil().getIdentifier(entity)
                    : null;
            if (type != null && id != null && !(id instanceof Number number && number.longValue() == 0)) {
                observeInserts(factory);
                return new Row(type.getEntityName(), id);
            }
        }
        return null;
    }

    private void observeInserts(SessionFactoryImplementor factory) {
        synchronized (observedFactories) {
            if (observedFactories.add(factory)) {
                factory.getServiceRegistry()
                        .requireService(EventListenerRegistry.class)
                        .getEventListenerGroup(EventType.PRE_INSERT)
                        .appendListener(this::onInsert);
            }
        }
    }

    private boolean onInsert(PreInsertEvent event) {
        candidates
                .get()
                .values()
                .removeIf(row -> row.id().equals(event.getId())
                        && row.entityName().equals(event.getPersister().getEntityName()));
        return false;
    }
}
