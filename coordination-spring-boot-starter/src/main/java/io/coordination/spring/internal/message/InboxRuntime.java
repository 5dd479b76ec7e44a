package io.coordination.spring.internal.message;

import io.coordination.causal.Inbox;
import io.coordination.causal.Outbox;
import io.coordination.causal.Subscriber;
import io.coordination.channel.Channel;
import io.coordination.channel.Member;
import io.coordination.jdbc.InboxCleanup;
import io.coordination.jdbc.JdbcInbox;
import io.coordination.spring.autoconfigure.CoordinationProperties;
import io.coordination.spring.autoconfigure.CoordinationProperties.Store;
import io.coordination.spring.internal.lifecycle.FeatureRuntime;
import io.coordination.spring.internal.lifecycle.Lifecycles;
import io.coordination.spring.internal.lifecycle.Phases;
import io.coordination.spring.internal.lifecycle.StartGate;
import io.coordination.spring.internal.lifecycle.UsedBeans;
import io.coordination.spring.internal.link.LocalInstance;
import io.coordination.spring.internal.store.TableInitializerBean;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;

/** Cleans up the inbox of {@code exactlyOnce} listeners, and warns if the application will have several node ids. */
public record InboxRuntime(
        MessageRuntime messages,
        CoordinationProperties properties,
        LocalInstance instance,
        String application,
        UsedBeans used,
        ObjectProvider<Inbox> inboxes,
        ObjectProvider<Outbox> outbox,
        ObjectProvider<TableInitializerBean> tables)
        implements FeatureRuntime {

    /** Each listener has its own logger, so that users can turn off the warning where this behavior is intended. */
    private static final String LOGGER_PREFIX = "io.coordination.exactly-once.";

    /** Starts after messaging, when all listeners are known. Stops after it, because they use the inbox until then. */
    @Override
    public void register(Lifecycles lifecycles) {
        StartGate firstUse = used.gateFor(Inbox.class);
        InboxSweeper sweeper =
                new InboxSweeper(this::createCleanups, outbox::getIfUnique, instance.time(), instance.maintenance());
        lifecycles.add("ExactlyOnce", Phases.MESSAGES + 1).behind(firstUse).onFirstStart(() -> {
            List<Subscriber<?>> listeners = messages.getSubscribersWithInbox();
            listeners.forEach(this::warnAbout);
            sweeper.start(listeners.size());
        });
        lifecycles.add("InboxSweeper", Phases.MESSAGES - 1).behind(firstUse).onClose(sweeper::close);
    }

    private List<InboxCleanup> createCleanups() {
        return inboxes.stream()
                .filter(JdbcInbox.class::isInstance)
                .map(inbox -> new InboxCleanup(
                        (JdbcInbox) inbox, application, instance.cluster(), instance.id(), this::members))
                .toList();
    }

    private List<Member> members() {
        Channel links = used.find(Channel.class);
        return links == null ? List.of() : links.members();
    }

    private void warnAbout(Subscriber<?> listener) {
        boolean isDurable = messages.durableTopics.contains(listener.topic());
        String reason = reason(isDurable);
        if (reason != null) {
            String loggerName = LOGGER_PREFIX + listener.name();
            LoggerFactory.getLogger(loggerName)
                    .warn(
                            "The listener \"{}\" has exactlyOnce, which means once for each node id."
                                    + " {} To handle each message once in the whole application, use"
                                    + " @CausalListener(oncePerApplication = true) instead."
                                    + " If every instance must handle each message, give each instance a stable"
                                    + " coordination.node-id, and turn this warning off with"
                                    + " logging.level.{}=error.",
                            listener.name(),
                            reason,
                            loggerName);
        }
    }

    private @Nullable String reason(boolean isDurable) {
        List<Member> members = members();
        if (!members.isEmpty()) {
            return "The other instances, such as " + members.get(0).node() + ", handle the same messages again.";
        }
        boolean mayHaveOtherInstances = properties.effectiveStore() != Store.LOCAL
                || (isDurable && !tables.stream().allMatch(TableInitializerBean::isEmbedded));
        return properties.nodeId() == null && mayHaveOtherInstances
                ? "The node id is the host name, so an additional instance, or a replacement with a"
                        + " different host name, handles messages again."
                : null;
    }
}
