package io.coordination.sample.conversation;

import io.coordination.causal.StampedMessage;
import io.coordination.sample.conversation.Conversation.Line;
import io.coordination.sample.instance.Instances;
import io.coordination.sample.instance.InstancesClient;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Sends the messages of conversations over HTTP, which knows nothing of their order. One instance asks, the next one
 * answers, and the third gets the question late.
 */
@Component
class Conversations {

    private static final int MAX_KEPT = 100;
    private static final Logger LOG = LoggerFactory.getLogger(Conversations.class);

    private final Instances instances;
    private final InstancesClient client;

    // Guarded by itself
    private final Map<UUID, Conversation> recent = new LinkedHashMap<>();

    Conversations(Instances instances, InstancesClient client) {
        this.instances = instances;
        this.client = client;
    }

    /** A new conversation, and the part of each instance in it. */
    record Started(UUID id, String asks, String answers, String waits) {

        static Started on(Instances instances) {
            List<String> others = instances.others();
            return new Started(UUID.randomUUID(), instances.self(), others.get(0), others.get(1));
        }
    }

    /** Returns when the answer has reached all instances. The question reaches the third one after the delay. */
    Started ask(Duration delay) {
        Started started = Started.on(instances);
        StampedMessage<Line> question = getOrCreate(started.id()).say(Line.QUESTION);
        client.post(started.answers(), path(started.id(), "question"), question);
        CompletableFuture.runAsync(
                        () -> client.post(started.waits(), path(started.id(), "messages"), question),
                        CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS))
                .exceptionally(failure -> {
                    LOG.warn("The delayed question did not reach {}: {}", started.waits(), failure.getMessage());
                    return null;
                });
        return started;
    }

    void receive(UUID id, StampedMessage<Line> message) {
        getOrCreate(id).receive(message);
    }

    void answer(UUID id, StampedMessage<Line> question) {
        Conversation conversation = getOrCreate(id);
        if (conversation.receive(question).contains(Line.QUESTION)) {
            StampedMessage<Line> answer = conversation.say(Line.ANSWER);
            instances.others().forEach(instance -> client.post(instance, path(id, "messages"), answer));
        }
    }

    Optional<Conversation> find(UUID id) {
        synchronized (recent) {
            return Optional.ofNullable(recent.get(id));
        }
    }

    Conversation getOrCreate(UUID id) {
        synchronized (recent) {
            Conversation conversation = recent.computeIfAbsent(
                    id,
                    unused -> new Conversation(
                            instances.self(), List.copyOf(instances.addresses().keySet())));
            if (recent.size() > MAX_KEPT) {
                recent.remove(recent.keySet().iterator().next());
            }
            return conversation;
        }
    }

    private static String path(UUID id, String resource) {
        return "/api/conversations/" + id + "/" + resource;
    }
}
