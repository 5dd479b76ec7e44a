package io.coordination.spring.internal.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.coordination.annotation.AtomicOperation;
import io.coordination.spring.autoconfigure.DurableOperationsAutoConfiguration;
import io.coordination.spring.method.InvalidAnnotationException;
import java.io.InputStream;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.jdbc.core.JdbcTemplate;
import reactor.core.publisher.Flux;

/** Tests the startup validation of durable operations. */
@Tag("integration")
class DurableDeclarationTests {

    @AutoClose
    private final DurableApplications applications = new DurableApplications();

    static class InvalidOperations {

        @AtomicOperation(durable = true)
        public void unnamed() {}

        @AtomicOperation(name = "flux", durable = true)
        public Flux<String> flux() {
            return Flux.empty();
        }

        @AtomicOperation(name = "renamed", formerNames = "old")
        public void notDurable() {}

        @AtomicOperation(name = "stream", rollback = "close", durable = true)
        public void stream(List<InputStream> data) {}

        void close(List<InputStream> data) {}

        @AtomicOperation(name = "any", id = "#id", durable = true)
        public Object any(long id) {
            return id;
        }

        @AtomicOperation(name = "twice", durable = true)
        public void first() {}

        @AtomicOperation(name = "other", formerNames = "twice", durable = true)
        public void second() {}
    }

    static class ValidOperation {

        /**
         * Valid although its types cannot be stored, because neither its argument nor its result needs to be stored.
         */
        @AtomicOperation(name = "upload", durable = true)
        public Object upload(InputStream data) {
            return data;
        }
    }

    static class Inherited extends ValidOperation {}

    @Test
    void allInvalidDeclarationsAreReportedAtStartup() {
        assertThatExceptionOfType(InvalidAnnotationException.class)
                .isThrownBy(() ->
                        applications.start(List.of(InvalidOperations.class, ValidOperation.class, Inherited.class)))
                .withMessageContainingAll(
                        "unnamed(): durable: the operation must have a name",
                        "must not return a Flux",
                        "formerNames: the operation must be durable",
                        "must be able to read java.io.InputStream",
                        "must be able to read java.lang.Object",
                        "The name \"twice\" must belong to one durable operation",
                        "the method must belong to one bean");
    }

    @Test
    void valuesThatAreNotStoredCanHaveAnyType() {
        InputStream data = InputStream.nullInputStream();
        assertThat(applications
                        .start(List.of(ValidOperation.class))
                        .getBean(ValidOperation.class)
                        .upload(data))
                .isSameAs(data);
    }

    @Test
    void missingTablesFailStartupAndNameTheScript() {
        assertThatException()
                .isThrownBy(() ->
                        applications.start(List.of(ValidOperation.class), "coordination.jdbc.initialize-schema=never"))
                .withStackTraceContaining("R__coordination_tables.sql");
    }

    @Test
    void missingDatabaseFailsStartup() {
        OperationContexts.with(ValidOperation.class)
                .withConfiguration(AutoConfigurations.of(DurableOperationsAutoConfiguration.class))
                .run(context ->
                        assertThat(context).getFailure().hasMessageContaining("must have a database for the journal"));
    }

    @Test
    void allInvalidPropertiesAreReportedAtStartup() {
        assertThatException()
                .isThrownBy(() -> applications.start(
                        List.of(),
                        "coordination.operations.durable.lease=0s",
                        "coordination.operations.durable.maximum-size=4GB",
                        "coordination.operations.durable.table=a b"))
                .withStackTraceContaining("The lease must be from")
                .withStackTraceContaining("The maximum size in bytes must be from 1 to 1048576")
                .withStackTraceContaining("The name of an operation table");
    }

    @Test
    void noTablesAreCreatedWithoutDurableOperations() {
        JdbcTemplate jdbc = applications.start(List.of()).getBean(JdbcTemplate.class);
        assertThat(jdbc.queryForList("select table_name from information_schema.tables where table_schema = 'PUBLIC'"))
                .isEmpty();
    }
}
