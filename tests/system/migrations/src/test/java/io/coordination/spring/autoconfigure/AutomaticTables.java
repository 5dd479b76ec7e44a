package io.coordination.spring.autoconfigure;

import java.util.Map;
import javax.sql.DataSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/**
 * Creates the tables as {@code initialize-schema: always} does, including those that an application creates only on
 * demand.
 */
public final class AutomaticTables {

    private AutomaticTables() {}

    public static void create(DataSource dataSource) {
        var properties = new MapConfigurationPropertySource(Map.of("jdbc.initialize-schema", "always"));
        CoordinationProperties.Jdbc jdbc =
                new Binder(properties).bindOrCreate("jdbc", CoordinationProperties.Jdbc.class);
        for (TableInitializer.Table table : TableInitializer.Table.values()) {
            boolean unused = new TableInitializer(table, jdbc, dataSource, () -> {}).initializeDatabase();
        }
    }
}
