package io.coordination.spring.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.CharacterCodingException;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlainPayloadCodecTests {

    private final PlainPayloadCodec codec = new PlainPayloadCodec();

    @Test
    void stringsAndBytesRoundTrip() throws Exception {
        assertThat(codec.read(codec.write("grün 🎫"), String.class)).isEqualTo("grün 🎫");
        assertThat(codec.read(codec.write(new byte[] {1, -1}), byte[].class)).isEqualTo(new byte[] {1, -1});
    }

    @Test
    void byteArraysAreCopiedDefensively() throws Exception {
        byte[] published = {1};
        byte[] written = codec.write(published);
        published[0] = 2;
        byte[] first = (byte[]) codec.read(written, byte[].class);
        first[0] = 3;

        assertThat(codec.read(written, byte[].class)).isEqualTo(new byte[] {1});
    }

    @Test
    void malformedTextIsRejected() {
        assertThatThrownBy(() -> codec.write("\ud83c")).isInstanceOf(CharacterCodingException.class);
        assertThatThrownBy(() -> codec.read(new byte[] {-1}, String.class))
                .isInstanceOf(CharacterCodingException.class);
    }

    @Test
    void otherTypesAreRejectedWithAHint() {
        assertThatThrownBy(() -> codec.write(List.of("A-12")))
                .hasMessageContaining("cannot be written")
                .hasMessageContaining("spring-boot-starter-jackson");
        assertThatThrownBy(() -> codec.read(new byte[] {1}, Integer.class))
                .hasMessageContaining("cannot be read as java.lang.Integer")
                .hasMessageContaining("PayloadCodec");
    }
}
