package io.coordination.spring.autoconfigure.internal.startup;

import java.net.URL;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Detects jars from different generations of Spring Boot by their file names, without loading a class. */
public final class SpringVersions {

    private static final List<String> PROBED_CLASSES = List.of(
            "boot/SpringApplication",
            "boot/autoconfigure/AutoConfiguration",
            "boot/actuate/endpoint/annotation/Endpoint",
            "core/SpringVersion",
            "context/ApplicationContext",
            "jdbc/core/JdbcTemplate",
            "transaction/TransactionStatus",
            "http/HttpStatus");

    private static final Pattern JAR = Pattern.compile("/(spring-[a-z-]+(\\d{1,3})\\.[^/!]*)\\.jar!");

    /** Spring Boot 3 uses Spring Framework 6. */
    private static final int FRAMEWORK_OFFSET = 3;

    private SpringVersions() {}

    /** Returns a description of the mix, with its remedy. */
    public static Optional<String> findMix(@Nullable ClassLoader loader) {
        Map<Integer, String> jarsByGeneration = new TreeMap<>();
        for (String name : PROBED_CLASSES) {
            URL location = loader == null ? null : loader.getResource("org/springframework/" + name + ".class");
            Matcher jar = JAR.matcher(String.valueOf(location));
            if (jar.find()) {
                int offset = jar.group(1).startsWith("spring-boot") ? 0 : FRAMEWORK_OFFSET;
                jarsByGeneration.putIfAbsent(Integer.parseInt(jar.group(2)) - offset, jar.group(1));
            }
        }
        return jarsByGeneration.size() < 2
                ? Optional.empty()
                : Optional.of(
                        "The class path mixes generations of Spring Boot: "
                                + String.join(" and ", jarsByGeneration.values())
                                + " do not belong together, so auto-configurations may be missing. Let one Spring Boot BOM manage all versions; in Gradle, use enforcedPlatform or the plugin io.spring.dependency-management.");
    }
}
