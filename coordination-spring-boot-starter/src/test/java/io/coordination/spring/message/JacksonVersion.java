package io.coordination.spring.message;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.coordination.causal.PayloadCodec;
import io.coordination.journal.ValueCodec;
import io.coordination.spring.internal.json.Jackson2Mapper;
import io.coordination.spring.internal.json.Jackson3Mapper;
import java.util.function.UnaryOperator;
import tools.jackson.databind.json.JsonMapper;

/**
 * Creates codecs for each major version of Jackson. The mappers use Jackson's own defaults, which differ more between
 * the versions than Spring Boot's do.
 */
enum JacksonVersion {
    JACKSON_2,
    JACKSON_3;

    PayloadCodec payloadCodec() {
        return payloadCodec(mapper -> mapper, builder -> builder);
    }

    /** Creates a codec with the settings that apply to this version. */
    PayloadCodec payloadCodec(
            UnaryOperator<ObjectMapper> jackson2Settings, UnaryOperator<JsonMapper.Builder> jackson3Settings) {
        return this == JACKSON_2
                ? new JsonPayloads(Jackson2Mapper.of(jackson2Settings.apply(new ObjectMapper())))
                : new JsonPayloadCodec(
                        jackson3Settings.apply(JsonMapper.builder()).build());
    }

    ValueCodec valueCodec() {
        return new JsonValueCodec(
                this == JACKSON_2 ? Jackson2Mapper.of(new ObjectMapper()) : Jackson3Mapper.of(new JsonMapper()));
    }
}
