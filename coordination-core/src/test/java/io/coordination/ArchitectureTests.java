package io.coordination;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Collection;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Timer;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@AnalyzeClasses(packages = "io.coordination", importOptions = DoNotIncludeTests.class)
class ArchitectureTests {
    private static final int MAX_LINES = 500;

    /** All public top-level types of this module, one per line, so that no type becomes public by accident. */
    private static final String PUBLIC_TYPES = """
            io.coordination.CoordinationException
            io.coordination.ProcessId
            io.coordination.Transactions
            io.coordination.causal.ClockOrder
            io.coordination.causal.CrossInstanceSynchronizer
            io.coordination.causal.DeadLetter
            io.coordination.causal.DeadLetters
            io.coordination.causal.Envelope
            io.coordination.causal.Guarantee
            io.coordination.causal.Inbox
            io.coordination.causal.KeptDeadLetters
            io.coordination.causal.MessageHandler
            io.coordination.causal.MessageId
            io.coordination.causal.MessageObserver
            io.coordination.causal.MessageRefusedException
            io.coordination.causal.MessageSettings
            io.coordination.causal.MessagesStatus
            io.coordination.causal.NotConfirmedException
            io.coordination.causal.Outbox
            io.coordination.causal.PayloadCodec
            io.coordination.causal.PublishOptions
            io.coordination.causal.Publishing
            io.coordination.causal.ReceivedMessage
            io.coordination.causal.Reception
            io.coordination.causal.StateTransfer
            io.coordination.causal.Subscriber
            io.coordination.causal.SubscriberOptions
            io.coordination.causal.SynchronizerBuilder
            io.coordination.causal.VectorClock
            io.coordination.causal.VectorClockManager
            io.coordination.channel.Body
            io.coordination.channel.Cause
            io.coordination.channel.Channel
            io.coordination.channel.ChannelCounts
            io.coordination.channel.Contact
            io.coordination.channel.Destination
            io.coordination.channel.Encryption
            io.coordination.channel.Frame
            io.coordination.channel.FrameCodec
            io.coordination.channel.Greeting
            io.coordination.channel.Lane
            io.coordination.channel.LinkException
            io.coordination.channel.MalformedMessageException
            io.coordination.channel.Member
            io.coordination.channel.MemberChange
            io.coordination.channel.MemberState
            io.coordination.channel.PeerChannel
            io.coordination.channel.PeerChannelBuilder
            io.coordination.channel.Pipe
            io.coordination.channel.Secret
            io.coordination.channel.Transport
            io.coordination.channel.WireReader
            io.coordination.channel.WireWriter
            io.coordination.connection.ConnectionState
            io.coordination.connection.ConnectionStateSynchronizer
            io.coordination.connection.ConnectionStatus
            io.coordination.connection.ConnectionsBuilder
            io.coordination.deadlock.DeadlockDetector
            io.coordination.discovery.DirectTransport
            io.coordination.discovery.Discovery
            io.coordination.discovery.LinkSecurity
            io.coordination.discovery.Mailbox
            io.coordination.discovery.NodeIdReservations
            io.coordination.discovery.RegistrationReader
            io.coordination.discovery.Registry
            io.coordination.durable.Cursor
            io.coordination.durable.Cursors
            io.coordination.durable.DeadLetterStore
            io.coordination.durable.Deliveries
            io.coordination.durable.DurableContext
            io.coordination.durable.DurableListeners
            io.coordination.durable.DurableStore
            io.coordination.durable.DurableTopics
            io.coordination.durable.KeyTransaction
            io.coordination.durable.ListenerBacklog
            io.coordination.durable.ListenerName
            io.coordination.durable.LogEntry
            io.coordination.durable.OncePerApplication
            io.coordination.durable.StoredDeadLetter
            io.coordination.durable.TopicLog
            io.coordination.durable.TopicProgress
            io.coordination.election.Candidate
            io.coordination.election.CoordinatorBuilder
            io.coordination.election.ElectionObserver
            io.coordination.election.ElectionOutcome
            io.coordination.election.ElectionResult
            io.coordination.election.GroupSettings
            io.coordination.election.GroupStatus
            io.coordination.election.InstanceCoordinator
            io.coordination.election.Leader
            io.coordination.election.LeaderBody
            io.coordination.election.Leadership
            io.coordination.election.LeadershipListener
            io.coordination.election.NotLeaderException
            io.coordination.election.Phase
            io.coordination.job.JobCallResult
            io.coordination.job.Firing
            io.coordination.job.HoldLimits
            io.coordination.job.JobNotStartedException
            io.coordination.job.JobRegistry
            io.coordination.job.JobRun
            io.coordination.job.JobSettings
            io.coordination.job.JobStatus
            io.coordination.job.JobStore
            io.coordination.job.JobTick
            io.coordination.job.LocalJobStore
            io.coordination.job.Schedule
            io.coordination.job.ScheduledJobs
            io.coordination.journal.Change
            io.coordination.journal.DurableOperation
            io.coordination.journal.DurableOperationBuilder
            io.coordination.journal.DurableOperationException
            io.coordination.journal.DurableOperations
            io.coordination.journal.DurableRollback
            io.coordination.journal.End
            io.coordination.journal.Intent
            io.coordination.journal.Journal
            io.coordination.journal.JournalContext
            io.coordination.journal.JournalSettings
            io.coordination.journal.JournalStatus
            io.coordination.journal.Progress
            io.coordination.journal.StoredStep
            io.coordination.journal.StuckOperation
            io.coordination.journal.ValueCodec
            io.coordination.lock.AcquireAnswer
            io.coordination.lock.Acquisition
            io.coordination.lock.BlockingLeaseStore
            io.coordination.lock.Deadlock
            io.coordination.lock.DeadlockSearch
            io.coordination.lock.DistributedLockManager
            io.coordination.lock.EndedLease
            io.coordination.lock.Fence
            io.coordination.lock.FencingToken
            io.coordination.lock.Holder
            io.coordination.lock.Lease
            io.coordination.lock.LeaseBatches
            io.coordination.lock.LeaseFrame
            io.coordination.lock.LeaseGuard
            io.coordination.lock.LeaseLoss
            io.coordination.lock.LeaseLostException
            io.coordination.lock.LeaseRelease
            io.coordination.lock.LeaseRequest
            io.coordination.lock.LeaseState
            io.coordination.lock.LeaseStore
            io.coordination.lock.LocalLeaseStore
            io.coordination.lock.LockDeadlockException
            io.coordination.lock.LockManagerBuilder
            io.coordination.lock.LockNotAcquiredException
            io.coordination.lock.LockObserver
            io.coordination.lock.LockOptions
            io.coordination.lock.LockSet
            io.coordination.lock.LockSets
            io.coordination.lock.LockStatus
            io.coordination.lock.LockedBody
            io.coordination.lock.LockedRun
            io.coordination.lock.LockedWorkListener
            io.coordination.lock.LongWaits
            io.coordination.lock.OnLost
            io.coordination.lock.Permit
            io.coordination.lock.PermitStatus
            io.coordination.lock.PolledLeaseStore
            io.coordination.lock.ReleaseAnswer
            io.coordination.lock.RenewAnswer
            io.coordination.lock.Resource
            io.coordination.lock.SharedWakeUps
            io.coordination.lock.StaleTokenException
            io.coordination.lock.StoreCounts
            io.coordination.lock.ThreadedLeaseStore
            io.coordination.lock.Ticket
            io.coordination.lock.WakeUps
            io.coordination.operation.AsyncOperationBody
            io.coordination.operation.AtomicOperationExecutor
            io.coordination.operation.BodyOutcome
            io.coordination.operation.Dependency
            io.coordination.operation.DependencyFailedException
            io.coordination.operation.InterceptedCall
            io.coordination.operation.OnAbandoned
            io.coordination.operation.Operation
            io.coordination.operation.OperationBody
            io.coordination.operation.OperationCancelledException
            io.coordination.operation.OperationContext
            io.coordination.operation.OperationCounts
            io.coordination.operation.OperationDeadlockException
            io.coordination.operation.OperationExecutorBuilder
            io.coordination.operation.OperationFailedException
            io.coordination.operation.OperationHandle
            io.coordination.operation.OperationInterceptor
            io.coordination.operation.OperationObserver
            io.coordination.operation.OperationOptions
            io.coordination.operation.OperationOutcome
            io.coordination.operation.OperationRejectedException
            io.coordination.operation.OperationReport
            io.coordination.operation.OperationState
            io.coordination.operation.OperationStatus
            io.coordination.operation.OperationSurroundings
            io.coordination.operation.OperationTimeoutException
            io.coordination.operation.Priority
            io.coordination.operation.Rollback
            io.coordination.operation.RollbackContext
            io.coordination.operation.RollbackReport
            io.coordination.operation.WhenDuplicate
            io.coordination.operation.WhenFull
            io.coordination.peer.DataDirectory
            io.coordination.peer.DataDirectoryException
            io.coordination.peer.Envelope
            io.coordination.peer.NoMajorityException
            io.coordination.peer.PeerGroup
            io.coordination.peer.PeerLeaseStore
            io.coordination.peer.PeerLeaseStoreBuilder
            io.coordination.peer.PeerMessage
            io.coordination.peer.PeerState
            io.coordination.peer.PeerWire
            io.coordination.peer.TokenCeiling
            io.coordination.peerjob.PeerJobStore
            io.coordination.runtime.BriefSpin
            io.coordination.runtime.Callbacks
            io.coordination.runtime.EffectQueue
            io.coordination.runtime.InterruptibleThread
            io.coordination.runtime.LogText
            io.coordination.runtime.Observers
            io.coordination.runtime.Outage
            io.coordination.runtime.RunningBody
            io.coordination.runtime.RunningListener
            io.coordination.runtime.SanitizingLogger
            io.coordination.runtime.SecureNonces
            io.coordination.runtime.SerialTask
            io.coordination.runtime.Stepper
            io.coordination.runtime.SystemScheduler
            io.coordination.runtime.SystemTimeSource
            io.coordination.runtime.Workers
            io.coordination.state.AtomicStateManager
            io.coordination.state.InvalidDefinitionException
            io.coordination.state.SharedStateException
            io.coordination.state.SharedStateStore
            io.coordination.state.SharedStates
            io.coordination.state.StateDefinition
            io.coordination.state.StateDefinitionBuilder
            io.coordination.state.StateListener
            io.coordination.state.StateManagers
            io.coordination.state.StateObserver
            io.coordination.state.StoredState
            io.coordination.state.TransitionBuilder
            io.coordination.state.TransitionContext
            io.coordination.state.TransitionFailedException
            io.coordination.state.TransitionRecord
            io.coordination.state.TransitionResult
            io.coordination.state.TransitionStatus
            io.coordination.time.Alarm
            io.coordination.time.HybridClock
            io.coordination.time.Moment
            io.coordination.time.Scheduler
            io.coordination.time.TimeSource
            io.coordination.tls.ProcessKey
            io.coordination.tls.TlsPeer
            io.coordination.tls.TlsSession
            """;

    @ArchTest
    static final ArchRule dependsOnlyOnJdkSlf4jAndJspecify = classes()
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "java..", "javax.crypto..", "javax.net.ssl..", "org.slf4j..", "org.jspecify..", "io.coordination..")
            .allowEmptyShould(true);

    /** Protocol classes receive their clock, threads and randomness by injection, so that a simulator can run them. */
    @ArchTest
    static final ArchRule onlyRuntimeUsesClocksThreadsAndRandomness = noClasses()
            .that()
            .resideOutsideOfPackage("io.coordination.runtime..")
            .should()
            .accessTargetWhere(describe("reads a clock", ArchitectureTests::readsClock))
            .orShould()
            .accessTargetWhere(describe("uses a thread", ArchitectureTests::usesThread))
            .orShould()
            .accessTargetWhere(describe("uses randomness", ArchitectureTests::usesRandomness))
            .orShould()
            .dependOnClassesThat(
                    describe("provide threads or randomness", ArchitectureTests::providesThreadsOrRandomness))
            .allowEmptyShould(true);

    @ArchTest
    static final ArchRule packagesAreFreeOfCycles =
            slices().matching("io.coordination.(*)..").should().beFreeOfCycles().allowEmptyShould(true);

    @ArchTest
    static final ArchRule noClassIsNamedUtil = noClasses()
            .should()
            .haveNameMatching(".*Utils?(\\$.*)?")
            .orShould()
            .resideInAnyPackage("..util..", "..utils..")
            .allowEmptyShould(true);

    @ArchTest
    static final ArchRule noClassIsNamedAbstract =
            noClasses().should().haveSimpleNameStartingWith("Abstract").allowEmptyShould(true);

    @ArchTest
    static final ArchRule noMethodIsSynchronized =
            noMethods().should().haveModifier(JavaModifier.SYNCHRONIZED).allowEmptyShould(true);

    @ArchTest
    static void onlyListedTypesArePublic(JavaClasses classes) {
        SortedSet<String> actual = new TreeSet<>();
        for (JavaClass type : classes) {
            if (type.isTopLevelClass() && type.getModifiers().contains(JavaModifier.PUBLIC)) {
                actual.add(type.getName());
            }
        }
        SortedSet<String> expected = new TreeSet<>(PUBLIC_TYPES.lines().toList());
        assertSoftly(softly -> {
            softly.assertThat(difference(actual, expected))
                    .as("public types that are not listed")
                    .isEmpty();
            softly.assertThat(difference(expected, actual))
                    .as("listed types that are not public")
                    .isEmpty();
        });
    }

    @ArchTest
    static void everyPackageIsNullMarked(JavaClasses classes) {
        SortedSet<String> unmarkedPackages = new TreeSet<>();
        for (JavaClass type : classes) {
            if (!isNullMarked(type.getPackageName())) {
                unmarkedPackages.add(type.getPackageName());
            }
        }
        assertThat(unmarkedPackages)
                .as("packages without a @NullMarked package-info")
                .isEmpty();
    }

    @Test
    void noSourceFileIsTooLong() throws IOException {
        SortedMap<Path, Long> oversizedFiles = new TreeMap<>();
        try (Stream<Path> files = Files.walk(Path.of(System.getProperty("basedir", "."), "src/main/java"))) {
            files.filter(file -> file.toString().endsWith(".java")).forEach(file -> {
                long lineCount = lineCount(file);
                if (lineCount > MAX_LINES) {
                    oversizedFiles.put(file, lineCount);
                }
            });
        }
        assertThat(oversizedFiles)
                .as("source files of more than %d lines", MAX_LINES)
                .isEmpty();
    }

    private static boolean readsClock(JavaAccess<?> access) {
        JavaClass owner = access.getTargetOwner();
        String name = access.getName();
        return owner.isEquivalentTo(System.class) && (name.equals("nanoTime") || name.equals("currentTimeMillis"))
                || owner.isEquivalentTo(Clock.class)
                        && (name.startsWith("system") || name.startsWith("tick") && !name.equals("tick"))
                || owner.getPackageName().startsWith("java.time")
                        && name.equals("now")
                        && !hasParameter(access, Clock.class);
    }

    private static boolean usesThread(JavaAccess<?> access) {
        JavaClass owner = access.getTargetOwner();
        String name = access.getName();
        boolean usesDefaultExecutor = name.equals("orTimeout")
                || name.equals("completeOnTimeout")
                || name.equals("delayedExecutor")
                || name.endsWith("Async") && !hasParameter(access, Executor.class);
        return owner.isAssignableTo(Thread.class)
                || owner.isAssignableTo(CompletableFuture.class) && usesDefaultExecutor;
    }

    private static boolean usesRandomness(JavaAccess<?> access) {
        JavaClass owner = access.getTargetOwner();
        String name = access.getName();
        return (owner.isEquivalentTo(Math.class) || owner.isEquivalentTo(StrictMath.class)) && name.equals("random")
                || owner.isEquivalentTo(UUID.class) && name.equals("randomUUID")
                || owner.isEquivalentTo(RandomGenerator.class) && (name.equals("of") || name.equals("getDefault"))
                || owner.isEquivalentTo(Collections.class)
                        && name.equals("shuffle")
                        && !hasParameter(access, RandomGenerator.class)
                        && !hasParameter(access, java.util.Random.class);
    }

    /** The {@link RandomGenerator} interface is allowed, because randomness is injected through it. */
    private static boolean providesThreadsOrRandomness(JavaClass type) {
        return type.isAssignableTo(RandomGenerator.class) && !type.isEquivalentTo(RandomGenerator.class)
                || type.isEquivalentTo(RandomGeneratorFactory.class)
                || type.isEquivalentTo(Executors.class)
                || type.isAssignableTo(ThreadPoolExecutor.class)
                || type.isAssignableTo(ForkJoinPool.class)
                || type.isAssignableTo(Timer.class)
                || type.isEquivalentTo(LockSupport.class);
    }

    private static boolean hasParameter(JavaAccess<?> access, Class<?> parameter) {
        return access.getTarget() instanceof CodeUnitAccessTarget target
                && target.getRawParameterTypes().stream().anyMatch(type -> type.isEquivalentTo(parameter));
    }

    private static boolean isNullMarked(String packageName) {
        try {
            return Class.forName(packageName + ".package-info").isAnnotationPresent(NullMarked.class);
        } catch (ClassNotFoundException missingPackageInfo) {
            return false;
        }
    }

    private static SortedSet<String> difference(Collection<String> names, Collection<String> excluded) {
        SortedSet<String> difference = new TreeSet<>(names);
        difference.removeAll(excluded);
        return difference;
    }

    private static long lineCount(Path file) {
        try (Stream<String> lines = Files.lines(file)) {
            return lines.count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
