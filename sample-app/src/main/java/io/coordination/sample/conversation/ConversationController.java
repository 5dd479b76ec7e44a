package io.coordination.sample.conversation;

import io.coordination.causal.StampedMessage;
import io.coordination.sample.conversation.Conversation.Line;
import io.coordination.sample.instance.InstancesClient;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
@RequestMapping("/api/conversations")
class ConversationController {

    private final Conversations conversations;
    private final ConversationListener listener;
    private final InstancesClient client;

    ConversationController(Conversations conversations, ConversationListener listener, InstancesClient client) {
        this.conversations = conversations;
        this.listener = listener;
        this.client = client;
    }

    @PostMapping
    Conversations.Started ask(@RequestParam(defaultValue = "5") @Min(0) @Max(60) int delaySeconds) {
        return conversations.ask(Duration.ofSeconds(delaySeconds));
    }

    @PostMapping("/with-listener")
    Conversations.Started askWithListener() {
        return listener.ask();
    }

    /** The conversation as each instance has seen it. */
    @GetMapping("/{id}")
    CompletableFuture<Map<String, Conversation.View>> views(@PathVariable UUID id) {
        return client.getFromAll("/api/conversations/" + id + "/own", Conversation.View.class);
    }

    // ---- called by the other instances

    @GetMapping("/{id}/own")
    ResponseEntity<Conversation.View> ownView(@PathVariable UUID id) {
        return ResponseEntity.of(conversations.find(id).map(Conversation::view));
    }

    @PostMapping("/{id}/question")
    void answer(@PathVariable UUID id, @RequestBody StampedMessage<Line> question) {
        conversations.answer(id, question);
    }

    @PostMapping("/{id}/messages")
    void receive(@PathVariable UUID id, @RequestBody StampedMessage<Line> message) {
        conversations.receive(id, message);
    }
}
