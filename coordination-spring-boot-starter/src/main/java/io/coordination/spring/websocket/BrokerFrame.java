package io.coordination.spring.websocket;

import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.WireReader;
import io.coordination.channel.WireWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageHeaders;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.util.MimeType;

/**
 * The binary form of a message for the simple broker: its payload, the headers that browsers see, and simple values
 * that selectors may read.
 */
final class BrokerFrame extends WireReader {
    static final int MAX_LENGTH = 1 << 20;

    private static final int NATIVE = 0;
    private static final int TEXT = 1;
    private static final int INTEGER = 2;
    private static final int DECIMAL = 3;
    private static final int BOOLEAN = 4;

    private BrokerFrame(byte[] bytes) {
        super(bytes);
    }

    /** Encodes a message. Throws {@link IllegalArgumentException} if the message is too long. */
    static byte[] write(byte[] payload, MessageHeaders headers) {
        WireWriter writer = new WireWriter(MAX_LENGTH);
        writer.bytes(payload);
        headers.forEach((name, value) -> {
            if (name.equals(SimpMessageHeaderAccessor.NATIVE_HEADERS) && value instanceof Map<?, ?> nativeHeaders) {
                nativeHeaders.forEach((key, values) ->
                        ((List<?>) values).forEach(nativeValue -> write(writer, NATIVE, key, nativeValue)));
            } else if (value instanceof String || value instanceof MimeType) {
                write(writer, TEXT, name, value);
            } else if (value instanceof Integer || value instanceof Long) {
                write(writer, INTEGER, name, value);
            } else if (value instanceof Double || value instanceof Float) {
                write(writer, DECIMAL, name, value);
            } else if (value instanceof Boolean) {
                write(writer, BOOLEAN, name, value);
            }
        });
        return writer.toBytes();
    }

    private static void write(WireWriter writer, int kind, Object name, Object value) {
        if (kind == NATIVE || !name.equals(MessageHeaders.TIMESTAMP)) {
            writer.octet(kind);
            writer.bytes(name.toString().getBytes(StandardCharsets.UTF_8));
            writer.bytes(String.valueOf(value).getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Decodes a message. The result is always of type MESSAGE, regardless of the headers. */
    static Message<byte[]> read(byte[] bytes) throws MalformedMessageException {
        BrokerFrame reader = new BrokerFrame(bytes);
        byte[] payload = reader.bytes(MAX_LENGTH);
        SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.create();
        while (reader.hasMore()) {
            int kind = reader.choice(BOOLEAN);
            String name = reader.text(MAX_LENGTH);
            String value = reader.text(MAX_LENGTH);
            switch (kind) {
                case NATIVE -> headers.addNativeHeader(name, value);
                case INTEGER -> headers.setHeader(name, Long.valueOf(value));
                case DECIMAL -> headers.setHeader(name, Double.valueOf(value));
                case BOOLEAN -> headers.setHeader(name, Boolean.valueOf(value));
                default ->
                    headers.setHeader(name, name.equals(MessageHeaders.CONTENT_TYPE) ? MimeType.valueOf(value) : value);
            }
        }
        headers.setHeader(SimpMessageHeaderAccessor.MESSAGE_TYPE_HEADER, SimpMessageType.MESSAGE);
        return MessageBuilder.createMessage(payload, headers.getMessageHeaders());
    }
}
