package io.coordination.spring.internal.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.AtomicOperation;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.annotation.Transactional;

@Tag("integration")
@ExtendWith(OutputCaptureExtension.class)
class RollbackWarningTests {

    static class Sales {

        @AtomicOperation(name = "a", rollback = "refund")
        @Transactional
        public void commits() throws IOException {}

        @AtomicOperation(name = "b", rollback = "refund")
        @Transactional(rollbackFor = Exception.class, noRollbackFor = IOException.class)
        public void commitsByRule() throws FileNotFoundException, TimeoutException {}

        @AtomicOperation(name = "c", rollback = "refund")
        @Transactional(rollbackFor = Exception.class)
        public void undoesBoth() throws IOException {}

        @AtomicOperation(name = "d", rollback = "refund", noRollbackFor = IOException.class)
        @Transactional
        public void keepsBoth() throws FileNotFoundException {}

        @AtomicOperation(name = "e", rollback = "refund")
        @Transactional(readOnly = true)
        public void onlyReads() throws IOException {}

        @AtomicOperation(name = "f", rollback = "refund")
        public void hasNoTransaction() throws IOException {}

        @AtomicOperation(name = "g")
        @Transactional
        public void hasNoRollback() throws IOException {}

        @AtomicOperation(name = "h", rollback = "refundFinally")
        public void withFinalRollback() {}

        @AtomicOperation(name = "i", rollback = "refundLater")
        public void withAsyncRollback() {}

        @Transactional
        void refund() {}

        @Transactional
        final void refundFinally() {}

        @Async
        void refundLater() {}
    }

    @Test
    void startupNamesOnlyTheMethodsThatDisagree(CapturedOutput output) {
        OperationContexts.withDatabaseAnd(Sales.class)
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(output.getAll().lines().filter(line -> line.contains("Sales.") && line.contains(" the rollback ")))
                .satisfiesExactlyInAnyOrder(
                        line -> assertThat(line)
                                .contains("commits(", "after IOException,", " rollbackFor", "noRollbackFor"),
                        line -> assertThat(line).contains("commitsByRule(", "after FileNotFoundException,"),
                        line -> assertThat(line).contains("no effect on the rollback refundFinally", "Remove final"),
                        line -> assertThat(line).contains("refundLater has @Async"));
    }
}
