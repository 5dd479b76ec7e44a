package io.coordination.spring.websocket;

import java.security.Principal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.messaging.simp.user.SimpSession;
import org.springframework.messaging.simp.user.SimpSubscription;
import org.springframework.messaging.simp.user.SimpUser;

/** A snapshot of a user who has sessions on other instances. */
final class SpanningUser implements SimpUser {
    private final String name;
    private final @Nullable Principal principal;
    private final Map<String, SimpSession> sessions = new HashMap<>();

    /**
     * @param local the local user, or null if the user has no session on this instance
     * @param facts the {@link ReplicatedSet} entries from other instances. Each contains a user name and a session id,
     *     optionally followed by the id and destination of a subscription
     */
    SpanningUser(String name, @Nullable SimpUser local, Stream<List<String>> facts) {
        this.name = name;
        this.principal = local == null ? null : local.getPrincipal();
        facts.forEach(fact -> {
            SimpSession session = sessions.computeIfAbsent(fact.get(1), id -> new Session(id, this, new HashSet<>()));
            if (fact.size() == 4) {
                session.getSubscriptions().add(new Subscription(fact.get(2), session, fact.get(3)));
            }
        });
        if (local != null) {
            local.getSessions().forEach(session -> sessions.put(session.getId(), session));
        }
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public @Nullable Principal getPrincipal() {
        return principal;
    }

    @Override
    public boolean hasSessions() {
        return !sessions.isEmpty();
    }

    @Override
    public @Nullable SimpSession getSession(String id) {
        return sessions.get(id);
    }

    @Override
    public Set<SimpSession> getSessions() {
        return new HashSet<>(sessions.values());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SimpUser user && name.equals(user.getName());
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public String toString() {
        return name + " " + sessions.keySet();
    }

    private record Session(String getId, SimpUser getUser, Set<SimpSubscription> getSubscriptions)
            implements SimpSession {
        @Override
        public boolean equals(Object other) {
            return other instanceof SimpSession session && getId.equals(session.getId());
        }

        @Override
        public int hashCode() {
            return getId.hashCode();
        }

        @Override
        public String toString() {
            return getId;
        }
    }

    private record Subscription(String getId, SimpSession getSession, String getDestination)
            implements SimpSubscription {}
}
