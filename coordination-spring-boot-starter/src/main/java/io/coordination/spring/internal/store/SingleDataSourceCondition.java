package io.coordination.spring.internal.store;

import io.coordination.spring.internal.properties.ConditionalOnSetting;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;

/** Matches if there is a single data source candidate, or if a property names the data source. */
public final class SingleDataSourceCondition extends AnyNestedCondition {

    SingleDataSourceCondition() {
        super(ConfigurationPhase.REGISTER_BEAN);
    }

    @ConditionalOnSingleCandidate(DataSource.class)
    static final class SingleCandidate {}

    @ConditionalOnSetting(name = "coordination.jdbc.data-source")
    static final class NamedByProperty {}
}
