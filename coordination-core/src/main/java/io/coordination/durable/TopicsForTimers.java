package io.coordination.durable;

import io.coordination.causal.Outbox;
import io.coordination.causal.internal.DelayedPublisher;
import io.coordination.durable.internal.TimerTopics;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Connects timers to the durable topics of this instance. */
record TopicsForTimers(LocalTopics topics, LoggedOutbox outbox) implements TimerTopics {

    @Override
    public DelayedPublisher publisher() {
        DelayedPublisher publisher = outbox.delayedPublisher;
        if (publisher == null) {
            throw new IllegalStateException("Timers need the starter's CrossInstanceSynchronizer. Remove the"
                    + " application's own bean of that type.");
        }
        return publisher;
    }

    @Override
    public void addBeforeStart(String topic) {
        topics.addBeforeStart(topic);
    }

    @Override
    public Set<String> queryNames() {
        return topics.queryProgress().stream().map(TopicProgress::topic).collect(Collectors.toSet());
    }

    @Override
    public Activity queryActivity() {
        List<TopicProgress> snapshot = topics.queryBacklogs();
        return new Activity(
                snapshot.stream().flatMap(this::findBusyListeners).toList(),
                snapshot.stream().mapToLong(TopicProgress::head).sum());
    }

    private Stream<String> findBusyListeners(TopicProgress progress) {
        return progress.listeners().stream()
                .filter(progress::hasUnhandled)
                .map(Cursor::listener)
                .filter(name ->
                        isRunning(name, progress) && progress.findPause(name).isEmpty());
    }

    /** A listener on this instance also counts if its heartbeat is late, such as after a breakpoint. */
    private boolean isRunning(String listener, TopicProgress progress) {
        return !progress.findRunningInstances(listener).isEmpty()
                || topics.hasListener(new ListenerName(progress.topic(), listener));
    }

    @Override
    public void onFired(List<FiredMessage> messages) {
        Set<String> names =
                messages.stream().map(message -> message.row().topic()).collect(Collectors.toSet());
        names.forEach(topics::onCommit);
        for (FiredMessage message : messages) {
            Outbox.Row row = message.hasOutboxRow() ? message.row() : LoggedOutbox.withoutRow(message.row());
            publisher().onCommitted(row, message.id(), message.hasOutboxRow());
        }
        for (String name : names) {
            // The instances that have this topic would find its messages only with their next heartbeat
            if (!topics.topicsByName.containsKey(name)) {
                topics.context.store().log().assignPositions(name, messages.size());
                topics.links.send(LogLinks.WAKE_UPS, name);
            }
        }
    }
}
