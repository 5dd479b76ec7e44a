package io.coordination.spring.message;

class Jackson2ValueCodecTests extends JsonValueCodecTests {

    @Override
    Generation generation() {
        return Generation.JACKSON_2;
    }
}
