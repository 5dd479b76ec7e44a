package io.coordination.spring.internal.store;

import io.coordination.jdbc.internal.schema.Feature;
import javax.sql.DataSource;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.DatabaseInitializationSettings;

/**
 * Creates the tables of a feature as a bean. Spring Boot recognizes the superclass, and creates this bean after the migrations and before the beans that use the database. The superclass is not available in an R2DBC application.
 */
public final class TableInitializerBean extends DataSourceScriptDatabaseInitializer {

    private final DataSources databases;
    private final Feature feature;
    private final DataSource target;

    public TableInitializerBean(DataSources databases, Feature feature, DataSource target) {
        super(target, new DatabaseInitializationSettings());
        this.databases = databases;
        this.feature = feature;
        this.target = target;
    }

    public DataSource target() {
        return target;
    }

    public boolean isEmbedded() {
        return databases.isEmbedded(target);
    }

    @Override
    public boolean initializeDatabase() {
        return !databases.isCreatedOnUse(feature) && databases.createTables(feature, target);
    }

    /**
     * Creates and checks the tables, if that was left until the feature is used.
     *
     * @param needed the database in which the feature cannot work without them
     */
    public void onFirstUse(DataSource needed) {
        if (databases.isCreatedOnUse(feature)) {
            databases.createTables(feature, target);
            databases.requireTables(feature, needed);
        }
    }
}
