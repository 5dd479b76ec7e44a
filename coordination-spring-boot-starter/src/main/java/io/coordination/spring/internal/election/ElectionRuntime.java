package io.coordination.spring.internal.election;

import io.coordination.election.CoordinatorBuilder;
import io.coordination.election.GroupSettings;
import io.coordination.election.GroupStatus;
import io.coordination.election.InstanceCoordinator;
import io.coordination.election.LeadershipListener;
import io.coordination.election.internal.LeaderCalls;
import io.coordination.spring.internal.lifecycle.CoordinationLifecycle;
import io.coordination.spring.internal.lifecycle.FeatureRuntime;
import io.coordination.spring.internal.lifecycle.Lifecycles;
import io.coordination.spring.internal.lifecycle.Phases;
import io.coordination.spring.internal.lifecycle.StartGate;
import io.coordination.spring.internal.store.MissingStore;
import io.coordination.spring.settings.VariableNames;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.ApplicationEventPublisher;

/** Starts what a joined group needs, and takes part in elections while the links are open. Thread-safe. */
public final class ElectionRuntime implements FeatureRuntime {

    private final Set<String> configuredGroups;
    private final Supplier<InstanceCoordinator> coordinator;
    private final ObjectProvider<LeadershipListener> listeners;
    private final ApplicationEventPublisher publisher;
    private final StartGate links;
    private final ObjectProvider<MissingStore> missingStore;
    private final Set<String> groupsWithEvents = ConcurrentHashMap.newKeySet();
    private volatile Consumer<String> joinListener = group -> {};
    private volatile boolean hasStarted;
    private volatile @Nullable CoordinationLifecycle lifecycle;

    /** The coordinator behind any proxy, or null if the application defines its own. */
    private volatile @Nullable LeaderCalls built;

    public ElectionRuntime(
            Set<String> configuredGroups,
            Supplier<InstanceCoordinator> coordinator,
            ObjectProvider<LeadershipListener> listeners,
            ApplicationEventPublisher publisher,
            StartGate links,
            ObjectProvider<MissingStore> missingStore) {
        this.configuredGroups = configuredGroups;
        this.coordinator = coordinator;
        this.listeners = listeners;
        this.publisher = publisher;
        this.links = links;
        this.missingStore = missingStore;
    }

    public InstanceCoordinator build(CoordinatorBuilder builder, Stream<String> annotatedGroups) {
        annotatedGroups.filter(this::mayAdd).forEach(group -> builder.group(group, GroupSettings.defaults()));
        InstanceCoordinator created = builder.build();
        LeaderCalls own = (LeaderCalls) created;
        own.aroundJoin(this::requireJoinable, this::onJoined);
        built = own;
        return created;
    }

    /** Joins the group of an annotated method. */
    void join(String group) {
        // Builds the coordinator if it is lazy
        InstanceCoordinator unused = coordinator.get();
        LeaderCalls own = built;
        if (own != null && mayAdd(group)) {
            own.join(group);
        }
        links.open();
    }

    private void requireJoinable(String group) {
        if (missingStore.getIfAvailable() != null) {
            throw MissingStore.failure("The election group \"" + group + "\"");
        }
        if (!mayAdd(group)) {
            throw new IllegalArgumentException("The group \"" + group
                    + "\" must not contain a placeholder, or be another spelling of one of the configured groups "
                    + configuredGroups + ". Correct the name.");
        }
    }

    private void onJoined(String group) {
        joinListener.accept(group);
        if (hasStarted) {
            publishEvents(coordinator.get().status(group));
            Objects.requireNonNull(lifecycle).updateKeepAlive();
        }
        links.open();
    }

    /** Sets the listener for groups that are joined from now on. */
    public void onJoin(Consumer<String> listener) {
        joinListener = listener;
    }

    /** An invalid name is left to the validation of annotated methods. So is another spelling of a configured group. */
    private boolean mayAdd(String group) {
        try {
            GroupSettings.requireName(group);
        } catch (IllegalArgumentException invalid) {
            return false;
        }
        return !group.contains("${")
                && configuredGroups.stream()
                        .map(VariableNames::letters)
                        .noneMatch(VariableNames.letters(group)::equals);
    }

    @Override
    public void register(Lifecycles lifecycles) {
        lifecycle = lifecycles
                .add("Election", Phases.ELECTION)
                .behind(links)
                .onFirstStart(this::addListeners)
                .onEveryStart(() -> coordinator.get().start())
                .keepAliveIf(() -> coordinator.get().groups().stream()
                        .anyMatch(group -> group.settings().mayLead()))
                .onPause(() -> coordinator.get().pause())
                .onClosing(() -> coordinator.get().withdrawCandidacy())
                .onClose(() -> coordinator.get().shutDown());
    }

    private void addListeners() {
        hasStarted = true;
        coordinator.get().groups().forEach(this::publishEvents);
        listeners.orderedStream().forEach(coordinator.get()::watch);
    }

    private void publishEvents(GroupStatus group) {
        if (groupsWithEvents.add(group.group())) {
            new LeadershipEvents(group.group(), group.settings().stopWithin(), publisher)
                    .registerListeners(coordinator.get());
        }
    }
}
