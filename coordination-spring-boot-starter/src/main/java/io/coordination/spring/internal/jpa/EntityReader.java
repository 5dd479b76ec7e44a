package io.coordination.spring.internal.jpa;

import java.sql.Connection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.hibernate.engine.spi.SessionImplementor;

/** Reads the entities of a Hibernate session again. */
final class EntityReader {

    private EntityReader() {}

    /**
     * Makes the entities current, or records in each why that was not possible. Leaves the caller's transaction intact.
     */
    static void reread(SessionImplementor session, List<LoadedEntity> entities, Consumer<Connection> beforeRead) {
        if (entities.isEmpty()) {
            return;
        }
        Map<?, List<LoadedEntity>> byType = entities.stream()
                .collect(Collectors.groupingBy(LoadedEntity::persister, LinkedHashMap::new, Collectors.toList()));
        UnverifiedEntities.of(session)
                .whileReading(() -> SessionConnections.read(
                        session,
                        reader -> {
                            beforeRead.accept(reader.connection());
                            try (EntityRowComparator comparator =
                                    new EntityRowComparator(session, reader.connection(), entities.size())) {
                                for (List<LoadedEntity> sameType : byType.values()) {
                                    reader.attempt(() -> comparator.compare(sameType), failure -> {
                                        comparator.reset();
                                        sameType.forEach(entity -> entity.markNotReadable(failure));
                                    });
                                }
                            }
                            entities.forEach(entity -> reader.attempt(entity::update, entity::markNotReadable));
                            // Update collections last, because sets depend on the hash codes of their elements
                            entities.forEach(
                                    entity -> reader.attempt(entity::updateCollections, entity::markNotReadable));
                        },
                        failure -> entities.forEach(entity -> entity.markNotReadable(failure))));
    }
}
