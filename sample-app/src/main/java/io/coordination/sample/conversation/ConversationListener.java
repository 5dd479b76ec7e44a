package io.coordination.sample.conversation;

import io.coordination.annotation.CausalListener;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.sample.conversation.Conversation.Line;
import io.coordination.sample.conversation.Conversations.Started;
import io.coordination.sample.instance.Instances;
import org.springframework.stereotype.Component;

/** Holds the same conversation over the starter's links, which keep the causal order without any code for clocks. */
@Component
class ConversationListener {

    private final CrossInstanceSynchronizer messages;
    private final Conversations conversations;
    private final Instances instances;

    ConversationListener(CrossInstanceSynchronizer messages, Conversations conversations, Instances instances) {
        this.messages = messages;
        this.conversations = conversations;
        this.instances = instances;
    }

    record Said(Started conversation, Line line) {}

    Started ask() {
        Started conversation = Started.on(instances);
        say(conversation, Line.QUESTION);
        return conversation;
    }

    @CausalListener("conversations")
    void onSaid(Said said) {
        Started conversation = said.conversation();
        conversations.getOrCreate(conversation.id()).hear(said.line());
        if (said.line() == Line.QUESTION && conversation.answers().equals(instances.self())) {
            say(conversation, Line.ANSWER);
        }
    }

    private void say(Started conversation, Line line) {
        messages.publish("conversations", new Said(conversation, line));
    }
}
