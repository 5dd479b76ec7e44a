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
record Script(RedisScript<List> redisScript) {

    /** Concatenates the given files into one script. */
    static Script read(String... names) {
        return new Script(
                RedisScript.of(Stream.of(names).map(Script::readFile).collect(Collectors.joining()), List.class));
    }

    private static String readFile(String name) {
        ClassPathResource resource = new ClassPathResource("io/coordination/redis/" + name + ".lua");
        try {
            return resource.getContentAsString(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("The script " + resource + " could not be read.", e);
        }
    }
}
