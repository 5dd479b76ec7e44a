package io.coordination.spring.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import io.coordination.causal.PayloadCodec;
import java.io.UncheckedIOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.StaticListableBeanFactory;

class Jackson2PayloadCodecTests extends JsonPayloadCodecTests {

    @Override
    JacksonVersion jacksonVersion() {
        return JacksonVersion.JACKSON_2;
    }

    @Override
    Class<? extends Exception> failureType() {
        return UncheckedIOException.class;
    }

    @Override
    Class<?> treeType() {
        return JsonNode.class;
    }

    @Test
    void mapperSubclassIsUsedButNotModified() throws Exception {
        ObjectMapper mapper = new ObjectMapper() {}.setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);

        assertThat(codecFor(mapper).write(new Row(7))).asString().isEqualTo("{\"row_number\":7}");
        assertThat(mapper.getRegisteredModuleIds()).isEmpty();
        assertThatThrownBy(() -> mapper.readValue("{\"colour\": 1}", Row.class))
                .isInstanceOf(UnrecognizedPropertyException.class);
    }

    @Test
    void nonJsonMapperIsNotUsed() throws Exception {
        JsonFactory yaml = new JsonFactory() {
            @Override
            public String getFormatName() {
                return "YAML";
            }
        };
        ObjectMapper mapper = new ObjectMapper(yaml).setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);

        assertThat(codecFor(mapper).write(new Row(7))).asString().isEqualTo("{\"rowNumber\":7}");
    }

    private static PayloadCodec codecFor(ObjectMapper bean) {
        return JsonLibrary.JACKSON_2.payloadCodec(new StaticListableBeanFactory(Map.of("mapper", bean)));
    }
}
