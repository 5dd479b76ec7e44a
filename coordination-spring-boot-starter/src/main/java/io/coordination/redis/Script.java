package io.coordination.redis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.core.io.ClassPathResource;
import org.springframework.data.redis.core.script.RedisScript;

/** One of the starter's Lua scripts, which Redis runs atomically. */
@SuppressWarnings("rawtypes")
record Script(RedisScript<List> text) {

    /** Concatenates the given files into one script. */
    static Script read(String... names) {
        return new Script(RedisScript.of(Stream.of(names).map(Script::file).collect(Collectors.joining()), List.class));
    }

    private static String file(String name) {
        ClassPathResource file = new ClassPathResource("io/coordination/redis/" + name + ".lua");
        try {
            return file.getContentAsString(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("The script " + file + " could not be read.", e);
        }
    }
}
