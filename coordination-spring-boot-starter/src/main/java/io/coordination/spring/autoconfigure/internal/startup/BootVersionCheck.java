package io.coordination.spring.autoconfigure.internal.startup;

import io.coordination.CoordinationException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Rejects an unsupported Spring Boot version, and warns about mixed versions, before any auto-configuration is loaded. Must use only types that also
 * exist in Spring Boot 2.
 */
final class BootVersionCheck implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    private static final Logger log = LoggerFactory.getLogger(BootVersionCheck.class);

    private static final Pattern VERSION = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})\\b");
    private static final int MIN_BOOT_3_MINOR = 5;
    private static final int MAX_TESTED_BOOT_4_MINOR = 2;
    private static final String SUPPORTED_VERSIONS = "3." + MIN_BOOT_3_MINOR + " to 4." + MAX_TESTED_BOOT_4_MINOR;

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        check(SpringBootVersion.getVersion());
        SpringVersions.findMix(context.getClassLoader()).ifPresent(log::warn);
    }

    /** An unknown version is accepted, because repackaging an application can remove the version information. */
    static void check(@Nullable String version) {
        Matcher matcher = VERSION.matcher(String.valueOf(version));
        if (!matcher.lookingAt()) {
            return;
        }
        int major = Integer.parseInt(matcher.group(1));
        int minor = Integer.parseInt(matcher.group(2));
        if (major != 4 && (major != 3 || minor < MIN_BOOT_3_MINOR)) {
            throw new UnsupportedBootException(
                    "coordination-spring-boot-starter needs Spring Boot " + SUPPORTED_VERSIONS
                            + ", but this application runs on " + version + ", so update "
                            + (major > 4 ? "the starter." : "Spring Boot."));
        }
        if (major == 4 && minor > MAX_TESTED_BOOT_4_MINOR) {
            log.info(
                    "This release of coordination-spring-boot-starter was tested with Spring Boot {}, and the application runs on {}.",
                    SUPPORTED_VERSIONS,
                    version);
        }
    }

    static final class UnsupportedBootException extends CoordinationException {

        private static final long serialVersionUID = 1L;

        UnsupportedBootException(String message) {
            super(message, null);
        }
    }
}
