package io.coordination.jdbc;

import io.coordination.state.SharedStateStore;
import io.coordination.test.SharedStateStoreContract;
import java.util.EnumMap;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;

@ParameterizedClass
@StoreSource
@Tag("integration")
class JdbcStateStoreContractTests extends SharedStateStoreContract {

    private static final Map<RealDatabase, SharedStateStore> STORES = new EnumMap<>(RealDatabase.class);

    private final RealDatabase database;

    JdbcStateStoreContractTests(RealDatabase database) {
        this.database = database;
    }

    @Override
    protected SharedStateStore store() {
        return STORES.computeIfAbsent(database, unused -> {
            DataSource pool = database.dataSource();
            RealDatabase.runScript(pool, StateTable.SCRIPT, sql -> sql);
            return new JdbcStateStore(pool);
        });
    }
}
