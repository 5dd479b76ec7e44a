package io.coordination.causal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.ProcessId;
import io.coordination.causal.SyncMessage.Published;
import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EnvelopeTests {

    /** The released encoding of version 1. These bytes must never change. */
    private static final String VERSION_1 =
            "006d657373616765" + "01" + "05626f782d61" + "91808080808080804007" + "0422686922";

    private static final MessageId ID = new MessageId(Envelope.outboxSender(new ProcessId("box-a", 17)), 7);
    private static final Body PAYLOAD = Body.of("\"hi\"".getBytes(StandardCharsets.UTF_8));

    @Test
    void version1IsWrittenAndRead() throws MalformedMessageException {
        Body written = Envelope.durable(ID, PAYLOAD);

        assertThat(HexFormat.of().formatHex(written.bytes())).isEqualTo(VERSION_1);
        assertThat(Envelope.unwrap(message(written), String.class)).isEqualTo(new Envelope(ID, PAYLOAD, null));
    }

    @Test
    void redeliveryEnvelopeCarriesTheRequestId() throws MalformedMessageException {
        Body written = Envelope.redelivery("box-a/17#1", PAYLOAD);

        assertThat(HexFormat.of().formatHex(written.bytes()))
                .isEqualTo("006d657373616765" + "02" + "0a626f782d612f31372331" + "0422686922");
        assertThat(Envelope.unwrap(message(written), String.class))
                .isEqualTo(new Envelope(message(written).id(), PAYLOAD, "box-a/17#1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\"hi\"", "\0", "\0messag", "\0Message"})
    void otherPayloadsPassThroughUnchanged(String payload) throws MalformedMessageException {
        Published message = message(Body.of(payload.getBytes(StandardCharsets.UTF_8)));
        assertThat(Envelope.unwrap(message, String.class))
                .isEqualTo(new Envelope(message.id(), message.payload(), null));
    }

    @Test
    void internalMessagesHaveNoEnvelope() throws MalformedMessageException {
        Published message = message(Envelope.durable(ID, PAYLOAD));
        assertThat(Envelope.unwrap(message, Body.class)).isEqualTo(new Envelope(message.id(), message.payload(), null));
    }

    @Test
    void unknownEnvelopeKindIsRejectedWithAnExplanation() {
        byte[] futureVersionBytes = Envelope.durable(ID, PAYLOAD).bytes();
        futureVersionBytes[8] = 3;
        assertThatThrownBy(() -> Envelope.unwrap(message(Body.of(futureVersionBytes)), String.class))
                .hasMessageContaining("kind 3, which only a later version supports");
    }

    private static Published message(Body payload) {
        return new Published(
                new MessageId(new ProcessId("box-b", 1), 3), List.of(), "sales", payload, Guarantee.ACCEPTED);
    }
}
