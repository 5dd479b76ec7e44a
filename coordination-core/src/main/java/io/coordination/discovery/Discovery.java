package io.coordination.discovery;

import io.coordination.Internal;
import io.coordination.ProcessId;
import io.coordination.channel.Cause;
import io.coordination.channel.LinkException;
import io.coordination.channel.Member;
import io.coordination.channel.MemberState;
import io.coordination.channel.PeerChannel;
import io.coordination.channel.PeerChannelBuilder;
import io.coordination.runtime.Outage;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.Stepper;
import io.coordination.time.Alarm;
import io.coordination.time.Scheduler;
import io.coordination.time.TimeSource;
import io.coordination.tls.ProcessKey;
import java.security.GeneralSecurityException;
import java.security.ProviderException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Keeps this process registered, and reports the other processes to its channel. A process registers before it reads
 * the registry, so if two start concurrently, at least one finds the other. The links show which processes are alive;
 * the registry only provides their addresses.
 *
 * <p>Thread-safe and non-blocking. The store is called on worker threads, one call at a time.
 *
 * @hidden
 */
@Internal
public final class Discovery implements AutoCloseable {
    /** A human-readable description of the consequence and the remedy if an instance is {@link #unreachable}. */
    public static final String UNREACHABLE_ADVICE = UnreachableInstances.ADVICE;

    private static final Logger log = SanitizingLogger.named("io.coordination.discovery");

    /** The lifetime of an entry, in renewal intervals. */
    private static final int LIFETIME_INTERVALS = 3;

    /** The maximum number of registry reads per interval, regardless of how many unknown processes connect. */
    private static final int MAX_READS_PER_INTERVAL = 40;

    /** The store uses its own clock, so clock differences between processes do not matter. */
    private static final Duration UNLIMITED_CLOCK_DIFFERENCE = Duration.ofDays(100 * 365);

    private final ProcessId self;
    private final Registry registry;
    private final String mailboxAddress;
    private final DirectTransport directTransport;
    private final LinkSecurity security;
    private final ProcessKey key = generateKey();
    private final StoreTransport transport;
    private final Executor workers;
    private final PeerChannel channel;
    private final Stepper stepper;
    private final TimeSource time;
    private final Outage outage = new Outage("The discovery of instances", "store", log);
    private volatile @Nullable String problem;

    // Accessed only during a store call
    private final Roster roster;
    private final UnreachableInstances unreachable = new UnreachableInstances();
    private @Nullable Contacts contacts;

    // Guarded by the stepper
    private CompletableFuture<@Nullable Void> nextCall = new CompletableFuture<>();
    private boolean isRunning;
    private boolean isCallInProgress;
    private boolean isReadRequested;
    private long writeAt = Alarm.NEVER;
    private long earliestReadAt;

    /** Creates a {@code Discovery} that links with every registered process. */
    public Discovery(
            ProcessId self,
            String cluster,
            Registry registry,
            Mailbox mailbox,
            DirectTransport directTransport,
            TimeSource time,
            Scheduler scheduler,
            Executor workers) {
        this(self, cluster, registry, mailbox, directTransport, LinkSecurity.DEFAULT, time, scheduler, workers);
    }

    /**
     * Creates a {@code Discovery} with the given link security. The scheduler must use the same time scale as
     * {@code time}. The workers may block, and need four threads.
     *
     * @throws LinkException if this runtime cannot generate a TLS key
     */
    public Discovery(
            ProcessId self,
            String cluster,
            Registry registry,
            Mailbox mailbox,
            DirectTransport directTransport,
            LinkSecurity security,
            TimeSource time,
            Scheduler scheduler,
            Executor workers) {
        this.self = self;
        this.registry = registry;
        this.mailboxAddress = mailbox.address();
        this.directTransport = directTransport;
        this.security = security;
        this.workers = workers;
        this.time = time;
        roster = new Roster(self);
        stepper = new Stepper(time, scheduler, this::startDueCall);
        transport = new StoreTransport(directTransport, mailbox, this::onRefused, time, scheduler, workers);
        channel = new PeerChannelBuilder(self, transport, time, scheduler)
                .cluster(cluster)
                .maxClockDifference(UNLIMITED_CLOCK_DIFFERENCE)
                .discovering(this::requestRead)
                .build();
        channel.watch(change -> {
            if (change.now().state() == MemberState.GONE) {
                requestRead();
            }
        });
    }

    private static ProcessKey generateKey() {
        try {
            return new ProcessKey();
        } catch (GeneralSecurityException | ProviderException e) {
            throw new LinkException(
                    "This Java runtime cannot generate a key on the curve P-256, so this instance"
                            + " cannot link with any other. Add the module jdk.crypto.ec, or check the security"
                            + " providers.",
                    e);
        }
    }

    /** {@return the channel to the other processes} Start it before calling {@link #register}. */
    public PeerChannel channel() {
        return channel;
    }

    /** {@return a human-readable reason why this process cannot discover others, or {@code null} if it can} */
    public @Nullable String problem() {
        return problem;
    }

    /**
     * {@return the instances that have stayed registered without a link for five renewals} The registration of a killed
     * instance expires before that.
     */
    public List<Member> unreachable() {
        return unreachable.filterUnreachable(channel.members());
    }

    /**
     * {@return a future that completes when the channel knows the other processes, or the store has failed} Registers
     * this process, and keeps it registered.
     */
    public CompletableFuture<@Nullable Void> register() {
        return stepper.take(now -> {
            isRunning = true;
            writeAt = now;
            return nextCall.copy();
        });
    }

    /**
     * {@return a future that completes when the entry has been removed, or the store has failed} Existing links stay
     * open.
     */
    public CompletableFuture<@Nullable Void> unregister() {
        return stepper.take(now -> {
            isRunning = false;
            writeAt = now;
            return nextCall.copy();
        });
    }

    /**
     * {@return a future that completes when the shutdown notices have been sent through the store} Closes the channel.
     */
    public CompletableFuture<@Nullable Void> leave() {
        close();
        return transport.whenFlushed();
    }

    /** Closes the channel without waiting for the store. Idempotent. */
    @Override
    public void close() {
        stepper.close();
        channel.close();
    }

    private void onRefused(String reason, String remote) {
        channel.refused(Cause.TOO_MANY, reason, remote);
    }

    private void requestRead() {
        stepper.act(now -> isReadRequested = true);
    }

    private long startDueCall(long now) {
        long due = isCallInProgress
                ? Alarm.NEVER
                : Math.min(writeAt, isRunning && isReadRequested ? earliestReadAt : Alarm.NEVER);
        if (due > now) {
            return due;
        }
        Runnable call = this::read;
        if (!isRunning) {
            writeAt = Alarm.NEVER;
            call = () -> registry.remove(mailboxAddress);
        } else if (writeAt <= now) {
            writeAt = now + roster.interval().toNanos();
            call = this::renew;
        }
        startStoreCall(call);
        return Alarm.NEVER;
    }

    private void startStoreCall(Runnable call) {
        CompletableFuture<@Nullable Void> done = nextCall;
        nextCall = new CompletableFuture<>();
        isCallInProgress = true;
        isReadRequested = false;
        stepper.afterwards(() -> workers.execute(() -> {
            try {
                call.run();
            } catch (RuntimeException failure) {
                onStoreFailure(failure);
            } finally {
                stepper.act(now -> {
                    isCallInProgress = false;
                    earliestReadAt = now + roster.interval().toNanos() / MAX_READS_PER_INTERVAL;
                });
                done.complete(null);
            }
        }));
    }

    private void renew() {
        if (roster.exclusionReason() == null) {
            registry.put(
                    mailboxAddress,
                    self,
                    contacts().ownDetails,
                    roster.interval().multipliedBy(LIFETIME_INTERVALS));
        }
        read();
        unreachable.update(roster.others(), channel.members(), roster.interval());
    }

    private void read() {
        boolean wasParticipating = roster.exclusionReason() == null;
        roster.update(registry.list(), contacts().ownDetails);
        channel.discovered(contacts().resolve(roster.others()));
        String exclusionReason = roster.exclusionReason();
        outage.onSuccess();
        if (exclusionReason == null && !wasParticipating) {
            log.info("This instance can discover the other instances again.");
        }
        problem = exclusionReason == null
                ? null
                : "This instance shares locks, but has no links, and its messages reach no other instance: "
                        + exclusionReason;
        if (exclusionReason != null && wasParticipating) {
            log.error("{}", problem);
            channel.disconnect(exclusionReason);
            registry.remove(mailboxAddress);
        }
    }

    private Contacts contacts() {
        // The addresses change when a suspended transport resumes
        if (contacts == null || !contacts.ownAddresses.equals(directTransport.addresses())) {
            contacts = new Contacts(key, mailboxAddress, directTransport, security);
        }
        return contacts;
    }

    private void onStoreFailure(RuntimeException failure) {
        problem = "This instance cannot discover new instances until the store is available again."
                + " Its direct links keep working. " + failure;
        outage.onFailure(failure, time.nanos());
    }
}
