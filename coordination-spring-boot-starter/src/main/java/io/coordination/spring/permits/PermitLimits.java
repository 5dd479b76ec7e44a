package io.coordination.spring.permits;

import io.coordination.Internal;
import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.Channel;
import io.coordination.channel.Destination;
import io.coordination.channel.Lane;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.WireReader;
import io.coordination.channel.WireWriter;
import io.coordination.lock.LockObserver;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.Mutex;
import io.coordination.spring.method.LockNameListener;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Reports linked instances that use a different number of permits for a lock name. While the numbers differ, the
 * largest one is the effective limit.
 *
 * <p>An instance sends its permit counts above 1 when a link opens and whenever they change. A name that the code uses
 * with different counts is not compared. Thread-safe.
 *
 * @hidden
 */
@Internal
public final class PermitLimits implements LockObserver, LockNameListener {

    private static final Logger log = SanitizingLogger.named("io.coordination.lock");
    private static final Destination DESTINATION = new Destination("permits");

    /** The maximum number of lock names that are compared. */
    private static final int MAXIMUM_NAMES = 1_000;

    /**
     * The body size at which no further entries are added. It leaves enough space for one entry of the maximum length.
     */
    private static final int BODY_SIZE_THRESHOLD = Body.LONGEST - 4 * Resource.LONGEST;

    private static final int INCONSISTENT = 0;

    /**
     * A lock name for which the instance {@code node} uses a different number of permits than this instance.
     *
     * @hidden
     */
    public record Disagreement(String name, int localPermits, String node, int remotePermits) {}

    private final Map<String, Integer> localLimits = new ConcurrentHashMap<>();
    private final Map<ProcessId, Map<String, Integer>> remoteLimits = new ConcurrentHashMap<>();
    private final Mutex updateLock = new Mutex();
    private Set<Disagreement> reported = Set.of();
    private volatile @Nullable Channel channel;

    /**
     * Starts comparing limits with the instances on the given channel, which must use the same store as this instance.
     */
    public void compareWithPeers(Channel links) {
        channel = links;
        links.receive(DESTINATION, this::onLimitsReceived);
        links.watch(change -> {
            ProcessId unlinked = change.unlinked();
            if (unlinked != null) {
                remoteLimits.remove(unlinked);
                warnAboutNewDisagreements();
            }
            if (change.linked() != null) {
                sendLimitsTo(change.now().node());
            }
        });
        onLimitsChanged();
    }

    @Override
    public void lockNamed(String name) {
        lockNamed(name, 1);
    }

    @Override
    public void lockNamed(String name, int permits) {
        Integer knownPermits = localLimits.get(name);
        if (knownPermits == null
                ? localLimits.size() < MAXIMUM_NAMES
                : knownPermits != permits && knownPermits != INCONSISTENT) {
            localLimits.merge(
                    name, permits, (previous, requested) -> previous.equals(requested) ? previous : INCONSISTENT);
            onLimitsChanged();
        }
    }

    @Override
    public void onPermitsRequested(Resource lock, int permits) {
        lockNamed(lock.name(), permits);
    }

    /** {@return the current disagreements, sorted by name and node id} */
    public List<Disagreement> disagreements() {
        List<Disagreement> disagreements = new ArrayList<>();
        remoteLimits.forEach((process, limits) -> limits.forEach((name, remotePermits) -> {
            int localPermits = localLimits.getOrDefault(name, INCONSISTENT);
            if (localPermits != INCONSISTENT && localPermits != remotePermits) {
                disagreements.add(new Disagreement(name, localPermits, process.nodeId(), remotePermits));
            }
        }));
        disagreements.sort(Comparator.comparing(Disagreement::name).thenComparing(Disagreement::node));
        return disagreements;
    }

    private void onLimitsChanged() {
        Channel links = channel;
        if (links != null) {
            links.members().forEach(member -> sendLimitsTo(member.node()));
            warnAboutNewDisagreements();
        }
    }

    /**
     * Sends the local limits. Holds the update lock while sending, so that the last message on a link has the latest
     * limits.
     */
    private void sendLimitsTo(String node) {
        Channel links = Objects.requireNonNull(channel);
        updateLock.run(() -> {
            WireWriter body = new WireWriter();
            localLimits.forEach((name, permits) -> {
                if (permits != 1 && body.length() < BODY_SIZE_THRESHOLD) {
                    body.text(name, Resource.LONGEST);
                    body.number(permits, LockOptions.MAXIMUM_PERMITS);
                }
            });
            if (body.length() > 0 && links.hasReceiver(node, DESTINATION)) {
                links.send(node, Lane.DATA, DESTINATION, body.body());
            }
        });
    }

    private void onLimitsReceived(ProcessId from, Body body) throws MalformedMessageException {
        WireReader reader = new WireReader(body) {};
        Map<String, Integer> limits = new HashMap<>();
        while (reader.hasMore()) {
            limits.put(reader.text(Resource.LONGEST), (int) reader.number(LockOptions.MAXIMUM_PERMITS));
        }
        limits.values().removeIf(permits -> permits == INCONSISTENT);
        remoteLimits.put(from, limits);
        warnAboutNewDisagreements();
    }

    private void warnAboutNewDisagreements() {
        updateLock.run(() -> {
            List<Disagreement> current = disagreements();
            for (Disagreement disagreement : current) {
                if (!reported.contains(disagreement)) {
                    log.warn(
                            "The instances disagree on the permits of the lock \"{}\": this instance"
                                    + " has {}, and {} has {}. Up to {} callers can hold it concurrently."
                                    + " This is expected during a rolling update."
                                    + " Otherwise, configure the same number on all instances.",
                            disagreement.name(),
                            disagreement.localPermits(),
                            disagreement.node(),
                            disagreement.remotePermits(),
                            Math.max(disagreement.localPermits(), disagreement.remotePermits()));
                }
            }
            reported = Set.copyOf(current);
        });
    }
}
