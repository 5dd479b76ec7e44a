package io.coordination.spring.autoconfigure;

import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;

/** Matches if there is a single data source candidate, or if a property names the data source. */
final class OneDataSource extends AnyNestedCondition {

    OneDataSource() {
        super(ConfigurationPhase.REGISTER_BEAN);
    }

    @ConditionalOnSingleCandidate(DataSource.class)
    static final class Only {}

    @ConditionalOnSetting(name = "coordination.jdbc.data-source")
    static final class Named {}
}
