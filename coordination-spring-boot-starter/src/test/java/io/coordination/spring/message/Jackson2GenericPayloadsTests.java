package io.coordination.spring.message;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;

@Tag("integration")
class Jackson2GenericPayloadsTests extends GenericPayloadsTests {

    @Override
    JacksonVersion jacksonVersion() {
        return JacksonVersion.JACKSON_2;
    }

    @Override
    String plainJson(Object payload) throws IOException {
        return new ObjectMapper().writeValueAsString(payload);
    }

    static class VoucherWriter extends JsonSerializer<Voucher> {

        @Override
        public void serialize(Voucher voucher, JsonGenerator json, SerializerProvider context) throws IOException {
            json.writeObject(Map.of("code", voucher.code()));
        }

        @Override
        public void serializeWithType(
                Voucher voucher, JsonGenerator json, SerializerProvider context, TypeSerializer typeSerializer)
                throws IOException {
            var id = typeSerializer.writeTypePrefix(json, typeSerializer.typeId(voucher, JsonToken.START_OBJECT));
            json.writeStringField("code", voucher.code());
            typeSerializer.writeTypeSuffix(json, id);
        }
    }

    static class ChequeWriter extends JsonSerializer<Cheque> {

        @Override
        public void serialize(Cheque cheque, JsonGenerator json, SerializerProvider context) throws IOException {
            json.writeObject(Map.of("type", "cheque"));
        }
    }
}
