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
    Generation generation() {
        return Generation.JACKSON_2;
    }

    @Override
    Class<? extends Exception> failure() {
        return UncheckedIOException.class;
    }

    @Override
    Class<?> tree() {
        return JsonNode.class;
    }

    @Test
    void aSubclassOfTheMapperIsUsedAndNotChanged() throws Exception {
        ObjectMapper own = new ObjectMapper() {}.setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);

        assertThat(codecBeside(own).write(new Row(7))).asString().isEqualTo("{\"row_number\":7}");
        assertThat(own.getRegisteredModuleIds()).isEmpty();
        assertThatThrownBy(() -> own.readValue("{\"colour\": 1}", Row.class))
                .isInstanceOf(UnrecognizedPropertyException.class);
    }

    @Test
    void aMapperForAnotherFormatIsNotUsed() throws Exception {
        JsonFactory yaml = new JsonFactory() {
            @Override
            public String getFormatName() {
                return "YAML";
            }
        };
        ObjectMapper own = new ObjectMapper(yaml).setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);

        assertThat(codecBeside(own).write(new Row(7))).asString().isEqualTo("{\"rowNumber\":7}");
    }

    private static PayloadCodec codecBeside(ObjectMapper bean) {
        return JsonLibrary.JACKSON_2.payloadCodec(new StaticListableBeanFactory(Map.of("mapper", bean)));
    }
}
