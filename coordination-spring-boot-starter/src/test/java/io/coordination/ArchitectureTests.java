package io.coordination;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.scheduling.TaskScheduler;

@AnalyzeClasses(
        packages = {
            "io.coordination.annotation",
            "io.coordination.spring",
            "io.coordination.jdbc",
            "io.coordination.kotlin",
            "io.coordination.redis",
            "io.coordination.stomp"
        },
        importOptions = ArchitectureTests.OnlyStarterMainClasses.class)
class ArchitectureTests {

    /** All public types of the starter, one per line, so that no type becomes public by accident. */
    private static final String PUBLIC_TYPES = """
            io.coordination.annotation.AtomicOperation
            io.coordination.annotation.CausalListener
            io.coordination.annotation.LeaderOnly
            io.coordination.annotation.OnStoreFailure
            io.coordination.annotation.SchedulerLock
            io.coordination.annotation.WhenBusy
            io.coordination.annotation.WithLock
            io.coordination.jdbc.DedicatedConnections
            io.coordination.jdbc.EndedTransactions
            io.coordination.jdbc.FallbackMailbox
            io.coordination.jdbc.FenceTable
            io.coordination.jdbc.InboxCleanup
            io.coordination.jdbc.InboxTable
            io.coordination.jdbc.JdbcDurableStore
            io.coordination.jdbc.JdbcFencingGuard
            io.coordination.jdbc.JdbcInbox
            io.coordination.jdbc.JdbcJobStore
            io.coordination.jdbc.JdbcJournal
            io.coordination.jdbc.JdbcLeaseStore
            io.coordination.jdbc.JdbcOutbox
            io.coordination.jdbc.JdbcRegistry
            io.coordination.jdbc.JdbcStateStore
            io.coordination.jdbc.JobTable
            io.coordination.jdbc.JournalTable
            io.coordination.jdbc.LockTable
            io.coordination.jdbc.MailboxTable
            io.coordination.jdbc.NetworkTimeout
            io.coordination.jdbc.OutboxTable
            io.coordination.jdbc.PostgresWakeUps
            io.coordination.jdbc.SpringTransactions
            io.coordination.jdbc.StateTable
            io.coordination.jdbc.TableMailbox
            io.coordination.kotlin.LocksKt
            io.coordination.jdbc.TableScript
            io.coordination.redis.DedicatedRedisConnections
            io.coordination.redis.RedisJobStore
            io.coordination.redis.RedisLeaseStore
            io.coordination.redis.RedisMailbox
            io.coordination.redis.RedisRegistry
            io.coordination.redis.RedisStateStore
            io.coordination.redis.RedisWakeUps
            io.coordination.spring.actuate.Boot3HealthIndicator
            io.coordination.spring.actuate.ConnectionRow
            io.coordination.spring.actuate.CoordinationEndpoint
            io.coordination.spring.actuate.CoordinationHealthIndicator
            io.coordination.spring.actuate.CoordinationNode
            io.coordination.spring.actuate.CoordinationReport
            io.coordination.spring.actuate.DeadLettersEndpoint
            io.coordination.spring.actuate.Diagnosis
            io.coordination.spring.actuate.DurableActions
            io.coordination.spring.actuate.DurableReport
            io.coordination.spring.actuate.DurableView
            io.coordination.spring.actuate.ElectionRow
            io.coordination.spring.actuate.JobsReport
            io.coordination.spring.actuate.JobsView
            io.coordination.spring.actuate.JournalReport
            io.coordination.spring.actuate.JournalView
            io.coordination.spring.actuate.LockHistory
            io.coordination.spring.actuate.LockReleaseEndpoint
            io.coordination.spring.actuate.LockTotals
            io.coordination.spring.actuate.MessageHistory
            io.coordination.spring.actuate.MessagesReport
            io.coordination.spring.actuate.MessagesView
            io.coordination.spring.actuate.OperationHistory
            io.coordination.spring.actuate.OperationTotals
            io.coordination.spring.actuate.OperationsReport
            io.coordination.spring.actuate.OperationsView
            io.coordination.spring.actuate.Operator
            io.coordination.spring.actuate.PeerReport
            io.coordination.spring.actuate.PeerStatus
            io.coordination.spring.actuate.RetireListenerEndpoint
            io.coordination.spring.actuate.RingBuffer
            io.coordination.spring.actuate.RunJobEndpoint
            io.coordination.spring.actuate.StateRow
            io.coordination.spring.actuate.StatesView
            io.coordination.spring.actuate.StuckOperationsEndpoint
            io.coordination.spring.adapter.CoordinationLockProvider
            io.coordination.spring.adapter.CoordinationLockRegistry
            io.coordination.spring.adapter.LeaseLockRegistry
            io.coordination.spring.adapter.ShedLockJobs
            io.coordination.spring.adapter.SideBySide
            io.coordination.spring.autoconfigure.AnnotatedMethodsAutoConfiguration
            io.coordination.spring.autoconfigure.CoordinationAutoConfiguration
            io.coordination.spring.autoconfigure.CoordinationDiscoveryAutoConfiguration
            io.coordination.spring.autoconfigure.CoordinationElectionAutoConfiguration
            io.coordination.spring.autoconfigure.CoordinationEndpointAutoConfiguration
            io.coordination.spring.autoconfigure.CoordinationHealthAutoConfiguration
            io.coordination.spring.autoconfigure.CoordinationMessagesAutoConfiguration
            io.coordination.spring.autoconfigure.CoordinationMetricsAutoConfiguration
            io.coordination.spring.autoconfigure.CoordinationOperationsAutoConfiguration
            io.coordination.spring.autoconfigure.CoordinationPageAutoConfiguration
            io.coordination.spring.autoconfigure.CoordinationPeersAutoConfiguration
            io.coordination.spring.autoconfigure.CoordinationProperties
            io.coordination.spring.autoconfigure.CoordinationStateAutoConfiguration
            io.coordination.spring.autoconfigure.CoordinationWebSocketAutoConfiguration
            io.coordination.spring.autoconfigure.DeadLettersEndpointAutoConfiguration
            io.coordination.spring.autoconfigure.DeadlockDetectionAutoConfiguration
            io.coordination.spring.autoconfigure.DurableOperationProperties
            io.coordination.spring.autoconfigure.DurableOperationsAutoConfiguration
            io.coordination.spring.autoconfigure.DurableTopicsAutoConfiguration
            io.coordination.spring.autoconfigure.ElectionProperties
            io.coordination.spring.autoconfigure.ExactlyOnceAutoConfiguration
            io.coordination.spring.autoconfigure.JdbcFencingAutoConfiguration
            io.coordination.spring.autoconfigure.JdbcInboxAutoConfiguration
            io.coordination.spring.autoconfigure.JdbcLocksAutoConfiguration
            io.coordination.spring.autoconfigure.JdbcOutboxAutoConfiguration
            io.coordination.spring.autoconfigure.JobsAutoConfiguration
            io.coordination.spring.autoconfigure.LockReleaseEndpointAutoConfiguration
            io.coordination.spring.autoconfigure.MessageProperties
            io.coordination.spring.autoconfigure.OperationProperties
            io.coordination.spring.autoconfigure.PermitLimitsAutoConfiguration
            io.coordination.spring.autoconfigure.RedisLocksAutoConfiguration
            io.coordination.spring.autoconfigure.RetireListenerEndpointAutoConfiguration
            io.coordination.spring.autoconfigure.RunJobEndpointAutoConfiguration
            io.coordination.spring.autoconfigure.SharedStatesAutoConfiguration
            io.coordination.spring.autoconfigure.StuckOperationsEndpointAutoConfiguration
            io.coordination.spring.event.LeaderChanged
            io.coordination.spring.event.LeadershipGranted
            io.coordination.spring.event.LeadershipRevoked
            io.coordination.spring.event.OperationsStalled
            io.coordination.spring.event.RollbackFailed
            io.coordination.spring.event.StateChanged
            io.coordination.spring.fresh.FreshDataAutoConfiguration
            io.coordination.spring.job.CronTimes
            io.coordination.spring.job.FallbackJobStore
            io.coordination.spring.job.JobAdvicePostProcessor
            io.coordination.spring.job.JobFinder
            io.coordination.spring.job.JobTaskScheduler
            io.coordination.spring.job.JobTasks
            io.coordination.spring.job.ScheduledCall
            io.coordination.spring.job.ScheduledCalls
            io.coordination.spring.job.ScheduledMethod
            io.coordination.spring.job.SpringTasks
            io.coordination.spring.message.JsonLibrary
            io.coordination.spring.message.JsonPayloadCodec
            io.coordination.spring.message.PlainPayloadCodec
            io.coordination.spring.method.AnnotatedMethodsConfiguration
            io.coordination.spring.method.CallInterruptedException
            io.coordination.spring.method.ConfiguredLocks
            io.coordination.spring.method.InvalidAnnotationException
            io.coordination.spring.method.LockNameListener
            io.coordination.spring.method.LockSettings
            io.coordination.spring.method.NumberText
            io.coordination.spring.method.OperationTransactionAdvisor
            io.coordination.spring.method.SubscriberRegistry
            io.coordination.spring.metrics.BacklogMeters
            io.coordination.spring.metrics.DefaultOperationObservationConvention
            io.coordination.spring.metrics.ElectionMeters
            io.coordination.spring.metrics.LockMeters
            io.coordination.spring.metrics.MessageGauges
            io.coordination.spring.metrics.MessageMeters
            io.coordination.spring.metrics.MetersBinding
            io.coordination.spring.metrics.ObservedOperations
            io.coordination.spring.metrics.OperationGauges
            io.coordination.spring.metrics.OperationMeters
            io.coordination.spring.metrics.OperationObservationContext
            io.coordination.spring.metrics.OperationObservationConvention
            io.coordination.spring.metrics.PeerMeters
            io.coordination.spring.metrics.StateMeters
            io.coordination.spring.metrics.TurnTimes
            io.coordination.spring.metrics.UnlistedNodeMeters
            io.coordination.spring.page.ActivityCounters
            io.coordination.spring.page.ActivitySampler
            io.coordination.spring.page.CoordinationPageEndpoint
            io.coordination.spring.page.OpenTransactions
            io.coordination.spring.page.PageSettings
            io.coordination.spring.page.Timeline
            io.coordination.spring.page.UnavailablePage
            io.coordination.spring.permits.PermitLimits
            io.coordination.spring.settings.Quantities
            io.coordination.spring.settings.VariableNames
            io.coordination.spring.surroundings.LayeredSurroundings
            io.coordination.spring.surroundings.LogKeys
            io.coordination.spring.surroundings.PropagatedContext
            io.coordination.spring.websocket.BrokerShutdown
            io.coordination.spring.websocket.LocalBrowsers
            io.coordination.spring.websocket.SpanningBroker
            io.coordination.spring.websocket.SpanningUserRegistry
            io.coordination.stomp.SslBundleEngineFactory
            io.coordination.stomp.DirectLinks
            io.coordination.stomp.StompTransport
            """;

    static final class OnlyStarterMainClasses implements ImportOption {

        @Override
        public boolean includes(com.tngtech.archunit.core.importer.Location location) {
            return location.contains("coordination-spring-boot-starter/target/classes");
        }
    }

    @ArchTest
    static final ArchRule autoConfigurationsArePublicAndFinal = classes()
            .that()
            .areAnnotatedWith(AutoConfiguration.class)
            .should()
            .bePublic()
            .andShould()
            .haveModifier(JavaModifier.FINAL);

    @ArchTest
    static void everyAutoConfigurationIsRegistered(JavaClasses classes) {
        assertThat(ImportCandidates.load(AutoConfiguration.class, null))
                .containsAll(classes.stream()
                        .filter(type -> type.isAnnotatedWith(AutoConfiguration.class))
                        .map(JavaClass::getName)
                        .toList());
    }

    @ArchTest
    static final ArchRule beanMethodsArePackagePrivate =
            methods().that().areAnnotatedWith(Bean.class).should().bePackagePrivate();

    @ArchTest
    static final ArchRule postProcessorBeanMethodsAreStatic = methods()
            .that()
            .areAnnotatedWith(Bean.class)
            .and()
            .haveRawReturnType(com.tngtech.archunit.base.DescribedPredicate.describe(
                    "a post processor", type -> type.isAssignableTo(BeanPostProcessor.class)))
            .should()
            .beStatic();

    /** Beans of these types make Spring Boot's own beans back off, so the application would lose its executors. */
    @ArchTest
    static final ArchRule noBeanReplacesApplicationExecutors = methods()
            .that()
            .areAnnotatedWith(Bean.class)
            .should()
            .notHaveRawReturnType(com.tngtech.archunit.base.DescribedPredicate.describe(
                    "an executor or scheduler",
                    type -> type.isAssignableTo(Executor.class) || type.isAssignableTo(TaskScheduler.class)));

    @ArchTest
    static final ArchRule componentScanIsNotUsed = noClasses().should().beAnnotatedWith(ComponentScan.class);

    /** A voter uses its own sockets and must not require a web server. */
    @ArchTest
    static final ArchRule linksDoNotDependOnWebServer = noClasses()
            .that()
            .resideInAPackage("io.coordination.stomp")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.apache..", "jakarta..");

    @ArchTest
    static final ArchRule packagesAreFreeOfCycles =
            slices().matching("io.coordination.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule noClassIsNamedUtilOrAbstract =
            noClasses().should().haveNameMatching(".*Utils?(\\$.*)?").orShould().haveSimpleNameStartingWith("Abstract");

    @ArchTest
    static void onlyListedTypesArePublic(JavaClasses classes) {
        TreeSet<String> publicTypes = new TreeSet<>();
        for (JavaClass type : classes) {
            // Kotlin compiles internal classes to public ones
            boolean isInternal = type.isAnnotatedWith("kotlin.Metadata")
                    && !type.getPackageName().equals("io.coordination.kotlin");
            if (type.isTopLevelClass() && type.getModifiers().contains(JavaModifier.PUBLIC) && !isInternal) {
                publicTypes.add(type.getName());
            }
        }
        assertThat(publicTypes)
                .containsExactlyElementsOf(new TreeSet<>(PUBLIC_TYPES.lines().toList()));
    }

    @ArchTest
    static void everyPackageIsNullMarked(JavaClasses classes) throws ClassNotFoundException {
        for (JavaClass type : classes) {
            assertThat(Class.forName(type.getPackageName() + ".package-info").isAnnotationPresent(NullMarked.class))
                    .as(type.getPackageName())
                    .isTrue();
        }
    }
}
