package io.coordination.spring.autoconfigure.internal.store;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.DatabaseInitializationSettings;

/**
 * Runs a {@link TableInitializer} as a bean. Spring Boot recognizes the superclass, and creates this bean after the
 * migrations and before the beans that use the database. This is a separate class because the superclass is not
 * available in an R2DBC application.
 */
public final class TableInitializerBean extends DataSourceScriptDatabaseInitializer implements DisposableBean {

    private final TableInitializer initializer;

    public TableInitializerBean(TableInitializer initializer) {
        super(initializer.dataSource(), new DatabaseInitializationSettings());
        this.initializer = initializer;
    }

    public TableInitializer initializer() {
        return initializer;
    }

    @Override
    public boolean initializeDatabase() {
        return initializer.initializeDatabase();
    }

    @Override
    public void destroy() {
        initializer.destroy();
    }
}
