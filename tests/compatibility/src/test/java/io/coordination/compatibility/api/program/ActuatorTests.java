package io.coordination.compatibility.api.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Fence;
import io.coordination.lock.Lease;
import io.coordination.lock.Resource;
import io.coordination.operation.AtomicOperationExecutor;
import io.coordination.operation.OperationOutcome;
import io.coordination.runtime.SystemTimeSource;
import io.coordination.spring.actuate.ConnectionRow;
import io.coordination.spring.actuate.CoordinationEndpoint;
import io.coordination.spring.actuate.CoordinationHealthIndicator;
import io.coordination.spring.actuate.CoordinationNode;
import io.coordination.spring.actuate.CoordinationReport;
import io.coordination.spring.actuate.ElectionRow;
import io.coordination.spring.actuate.LockHistory;
import io.coordination.spring.actuate.LockReleaseEndpoint;
import io.coordination.spring.actuate.MessageHistory;
import io.coordination.spring.actuate.MessagesReport;
import io.coordination.spring.actuate.MessagesView;
import io.coordination.spring.actuate.OperationHistory;
import io.coordination.spring.actuate.OperationTotals;
import io.coordination.spring.actuate.OperationsReport;
import io.coordination.spring.actuate.OperationsView;
import io.coordination.spring.actuate.PeerReport;
import io.coordination.spring.actuate.StateRow;
import io.coordination.spring.actuate.StatesView;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ApplicationContext;

/** Uses the Actuator API like an application that displays its coordination status on a custom page. */
@BoxOffice.Open
class ActuatorTests {

    @Autowired
    private DistributedLockManager locks;

    @Autowired
    private BoxOffice.Tickets tickets;

    @Autowired
    private CoordinationEndpoint endpoint;

    @Test
    void everyReportFieldIsReadable() throws InterruptedException {
        tickets.sell("C-1");
        tickets.purchase("C-1", "ada");
        try (Lease lease = locks.acquire(Resource.of("seat", "C-2"))) {
            CoordinationReport report = endpoint.report(null, 10);

            assertThat(copy(report)).isEqualTo(report);
            assertThat(report.held())
                    .extracting(CoordinationReport.HeldRow::token)
                    .contains(lease.token().toString());
        }
    }

    private static CoordinationReport copy(CoordinationReport report) {
        CoordinationReport.Totals totals = report.totals();
        return new CoordinationReport(
                report.node(),
                report.scope(),
                report.store(),
                new CoordinationReport.Totals(
                        totals.held(), totals.waiting(), totals.atRisk(), totals.ended(), totals.lost()),
                mapRows(
                        report.held(),
                        row -> new CoordinationReport.HeldRow(
                                row.name(),
                                row.key(),
                                copy(row.holder()),
                                row.token(),
                                row.state(),
                                row.since(),
                                row.heldFor(),
                                row.remaining(),
                                row.waiting())),
                mapRows(
                        report.waiting(),
                        row -> new CoordinationReport.WaitingRow(row.name(), row.key(), row.waiting(), row.heldBy())),
                mapRows(
                        report.history(),
                        row -> new CoordinationReport.EndedRow(
                                row.name(),
                                row.key(),
                                copy(row.holder()),
                                row.token(),
                                row.since(),
                                row.heldFor(),
                                row.end())),
                report.peers() == null ? null : copy(report.peers()),
                copy(report.operations()),
                copy(report.messages()),
                mapRows(report.elections(), ActuatorTests::copy),
                mapRows(
                        report.states(),
                        row -> new StateRow(
                                row.name(),
                                row.machine(),
                                row.state(),
                                row.version(),
                                mapRows(
                                        row.history(),
                                        request -> new StateRow.RequestRow(
                                                request.outcome(),
                                                request.from(),
                                                request.to(),
                                                request.event(),
                                                request.version(),
                                                request.at(),
                                                request.took(),
                                                request.cause())),
                                row.diagram())),
                mapRows(
                        report.connections(),
                        row -> new ConnectionRow(
                                row.process(), row.name(), row.state(), row.version(), row.age(), row.suspected())));
    }

    private static <T> List<T> mapRows(List<T> rows, Function<T, T> copy) {
        return rows == null ? null : rows.stream().map(copy).toList();
    }

    private static CoordinationReport.HolderRow copy(CoordinationReport.HolderRow holder) {
        return new CoordinationReport.HolderRow(holder.process(), holder.thread());
    }

    private static PeerReport copy(PeerReport peers) {
        return new PeerReport(
                peers.cluster(),
                peers.state(),
                peers.voters(),
                mapRows(
                        peers.members(),
                        row -> new PeerReport.MemberRow(
                                row.node(),
                                row.process(),
                                row.state(),
                                row.address(),
                                row.roundTrip(),
                                row.clockDifference(),
                                row.sameGroup(),
                                row.problem())),
                peers.refusals());
    }

    private static OperationsReport copy(OperationsReport report) {
        OperationsReport.Now now = report.now();
        OperationsReport.Totals totals = report.totals();
        return new OperationsReport(
                new OperationsReport.Now(
                        now.queued(), now.waiting(), now.running(), now.abandoned(), now.queueRemaining()),
                new OperationsReport.Totals(
                        totals.ended(),
                        totals.rejected(),
                        totals.rollbacks(),
                        totals.failedRollbacks(),
                        totals.stalls()),
                mapRows(
                        report.current(),
                        row -> new OperationsReport.CurrentRow(
                                row.id(),
                                row.name(),
                                row.key(),
                                row.priority(),
                                row.state(),
                                row.submittedAt(),
                                row.waited(),
                                row.ran(),
                                row.waitsFor(),
                                row.thread())),
                mapRows(
                        report.history(),
                        row -> new OperationsReport.EndedRow(
                                row.id(),
                                row.name(),
                                row.priority(),
                                row.outcome(),
                                row.body(),
                                row.attempts(),
                                row.waited(),
                                row.ran(),
                                row.failure(),
                                mapRows(
                                        row.rollbacks(),
                                        rollback -> new OperationsReport.RollbackRow(
                                                rollback.id(),
                                                rollback.name(),
                                                rollback.attempts(),
                                                rollback.took(),
                                                rollback.timedOut(),
                                                rollback.failure())),
                                row.within(),
                                row.endedAt())),
                mapRows(
                        report.times(),
                        row -> new OperationsReport.TimesRow(
                                row.name(),
                                row.operations(),
                                row.meanWaited(),
                                row.mean(),
                                row.median(),
                                row.p95(),
                                row.max())));
    }

    private static MessagesReport copy(MessagesReport report) {
        MessagesReport.Now now = report.now();
        return new MessagesReport(
                report.process(),
                report.state(),
                report.clock(),
                new MessagesReport.Now(now.unhandled(), now.heldBack(), now.bufferedBytes(), now.keptBytes()),
                mapRows(
                        report.members(),
                        row -> new MessagesReport.MemberRow(
                                row.process(), row.linked(), row.waitedFor(), row.undelivered(), row.unhandled())),
                mapRows(
                        report.subscribers(),
                        row -> new MessagesReport.SubscriberRow(
                                row.name(), row.topic(), row.waiting(), row.running(), row.attempt())),
                mapRows(
                        report.heldBack(),
                        row -> new MessagesReport.HeldBackRow(row.message(), row.waitsFor(), row.since())),
                mapRows(
                        report.deadLetters(),
                        row -> new MessagesReport.DeadLetterRow(
                                row.subscriber(), row.topic(), row.message(), row.attempts(), row.failure(), row.at())),
                mapRows(
                        report.skipped(),
                        row -> new MessagesReport.SkippedRow(
                                row.sender(), row.first(), row.last(), row.handledByOthers(), row.at())));
    }

    private static ElectionRow copy(ElectionRow row) {
        ElectionRow.Last last = row.last();
        return new ElectionRow(
                row.group(),
                row.phase(),
                row.priority(),
                row.mayLead(),
                row.leader(),
                row.term(),
                row.unchangedFor(),
                last == null
                        ? null
                        : new ElectionRow.Last(
                                last.number(),
                                last.decidedBy(),
                                last.winner(),
                                last.reason(),
                                mapRows(
                                        last.candidates(),
                                        candidate -> new ElectionRow.CandidateRow(
                                                candidate.process(),
                                                candidate.priority(),
                                                candidate.knowledge(),
                                                candidate.startedAt(),
                                                candidate.load()))));
    }

    @Test
    void historiesRecordRevokedLockAndOperations(
            @Autowired LockReleaseEndpoint release,
            @Autowired LockHistory ended,
            @Autowired OperationHistory operations,
            @Autowired OperationTotals totals,
            @Autowired MessageHistory messages)
            throws InterruptedException {
        Lease lease = locks.acquire(Resource.of("seat", "C-3"));

        LockReleaseEndpoint.Released released = release.release("seat", "C-3", SecurityContext.NONE);

        assertThat(released)
                .isEqualTo(new LockReleaseEndpoint.Released(
                        released.released(),
                        released.name(),
                        released.key(),
                        released.holder(),
                        released.token(),
                        released.outcome()));
        assertThat(released.released()).isTrue();
        assertThat(released.name() + " " + released.key() + " " + released.token())
                .isEqualTo("seat C-3 " + lease.token());
        await().untilAsserted(() -> assertThat(ended.newestFirst())
                .filteredOn(entry -> entry.resource().equals(lease.resource()))
                .extracting(entry -> entry.token() + " " + entry.loss())
                .containsExactly(lease.token() + " REVOKED"));
        assertThat(ended.lost()).isPositive().isLessThanOrEqualTo(ended.ended());

        tickets.purchase("C-3", "ada");
        long rollbacks = totals.rollbacks();
        assertThatIllegalArgumentException().isThrownBy(() -> tickets.purchase("C-4", "nobody"));
        await().untilAsserted(() -> {
            assertThat(operations.newestFirst())
                    .extracting(row -> row.id() + " " + row.outcome())
                    .contains("purchase:C-3 succeeded", "purchase:C-4 failed");
            assertThat(totals.rollbacks()).isGreaterThan(rollbacks);
        });
        assertThat(totals.ended(OperationOutcome.SUCCEEDED)).isPositive();
        assertThat(totals.rejected() + totals.stalls()).isZero();
        assertThat(totals.failedRollbacks()).isZero();
        assertThat(messages.deadLetters()).isEmpty();
        assertThat(messages.skipped()).isEmpty();
    }

    @Test
    void beansCanBeCreatedManually(
            @Autowired AtomicOperationExecutor executor, @Autowired ApplicationContext application) {
        SystemTimeSource timeSource = new SystemTimeSource();
        CoordinationNode node = new CoordinationNode("box-a", "local", "this JVM");
        OperationsView operations = new OperationsView(executor, new OperationTotals(), new OperationHistory(10));
        assertThat(new OperationHistory().newestFirst()).isEmpty();
        MessagesView messages = new MessagesView(
                application.getBean(CrossInstanceSynchronizer.class), new MessageHistory(timeSource, 10));
        StatesView states = new StatesView(List::of, null);
        CoordinationEndpoint manualEndpoint =
                new CoordinationEndpoint(node, locks, new LockHistory(10), null, operations, messages, null, states);

        CoordinationReport report = manualEndpoint.report("seat", null);

        assertThat(report.node() + report.store() + report.scope()).isEqualTo(node.id() + node.store() + node.scope());
        Health health = new CoordinationHealthIndicator(node, locks, null, null, operations, messages, null).health();
        assertThat(health.getStatus()).isEqualTo(Status.UP);
        List<Fence> fences = List.of();
        assertThat(new LockReleaseEndpoint(locks, fences, application)
                        .release("seat", "nobody's", SecurityContext.NONE)
                        .released())
                .isFalse();
        assertThat(new LockHistory().ended()).isZero();
        assertThat(new MessageHistory(timeSource).skipped()).isEmpty();
    }
}
