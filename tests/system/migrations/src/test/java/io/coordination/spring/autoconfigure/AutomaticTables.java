package io.coordination.spring.autoconfigure;

import io.coordination.jdbc.internal.connection.BorrowedConnections;
import io.coordination.jdbc.internal.schema.Feature;
import io.coordination.jdbc.internal.schema.TableChange;
import io.coordination.jdbc.internal.schema.TableInitializer;
import io.coordination.jdbc.internal.schema.TableSet;
import javax.sql.DataSource;

/**
 * Creates the tables as {@code initialize-schema: always} does, including those that an application creates only on
 * demand.
 */
public final class AutomaticTables {

    private AutomaticTables() {}

    public static void create(DataSource dataSource) {
        for (Feature feature : Feature.values()) {

            new TableInitializer(BorrowedConnections.ofCaller(dataSource), () -> {}, TableChange.ALL)
                    .create(new TableSet(feature, feature.defaultName));
        }
    }
}
