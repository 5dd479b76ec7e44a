package io.coordination.spring.message;

class Jackson2ValueCodecTests extends JsonValueCodecTests {

    @Override
    JacksonVersion jacksonVersion() {
        return JacksonVersion.JACKSON_2;
    }
}
