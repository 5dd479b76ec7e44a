package io.coordination.spring.message;

import io.coordination.Internal;
import io.coordination.causal.PayloadCodec;
import io.coordination.journal.ValueCodec;
import io.coordination.spring.internal.json.Jackson2Mapper;
import io.coordination.spring.internal.json.Jackson3Mapper;
import io.coordination.spring.internal.json.Mapper;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.SpringBootVersion;
import org.springframework.util.ClassUtils;

/**
 * The Jackson version that an application uses for JSON. Each version can read the output of the other.
 *
 * @hidden
 */
@Internal
public enum JsonLibrary {
    JACKSON_3,
    JACKSON_2,

    /** Jackson is not available. The methods that return a codec throw an {@code IllegalStateException}. */
    NONE;

    /** The advice appended to error messages caused by {@link #NONE}. */
    public static final String MISSING_DEPENDENCY_HINT =
            "Add spring-boot-starter-jackson, or spring-boot-starter-json on Spring Boot 3.";

    /**
     * {@return the library on the classpath} If both are present, returns the one that the running Spring Boot version
     * configures by default.
     */
    public static JsonLibrary of(@Nullable ClassLoader classLoader) {
        boolean hasJackson2 = ClassUtils.isPresent("com.fasterxml.jackson.databind.ObjectMapper", classLoader);
        if (hasJackson2 && SpringBootVersion.getVersion().startsWith("3.")) {
            return JACKSON_2;
        }
        if (ClassUtils.isPresent("tools.jackson.databind.json.JsonMapper", classLoader)) {
            return JACKSON_3;
        }
        return hasJackson2 ? JACKSON_2 : NONE;
    }

    /**
     * {@return a codec that follows the rules of {@link JsonPayloadCodec} and uses the settings of the application's
     * mapper}
     */
    public PayloadCodec payloadCodec(BeanFactory beans) {
        return new JsonPayloads(createMapper(beans));
    }

    /** {@return a codec for the journal, with the settings of the application's mapper} */
    public ValueCodec valueCodec(BeanFactory beans) {
        return new JsonValueCodec(createMapper(beans));
    }

    /** {@return a codec for the starter's own records, independent of the application's settings} */
    public PayloadCodec internalCodec() {
        return new JsonPayloads(
                switch (this) {
                    case JACKSON_3 -> Jackson3Mapper.internal();
                    case JACKSON_2 -> Jackson2Mapper.internal();
                    case NONE -> throw missingJacksonException();
                });
    }

    private Mapper createMapper(BeanFactory beans) {
        return switch (this) {
            case JACKSON_3 -> Jackson3Mapper.of(beans);
            case JACKSON_2 -> Jackson2Mapper.of(beans);
            case NONE -> throw missingJacksonException();
        };
    }

    private static IllegalStateException missingJacksonException() {
        return new IllegalStateException("Jackson must be on the classpath. " + MISSING_DEPENDENCY_HINT);
    }
}
