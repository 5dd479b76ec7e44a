package io.coordination.spring.internal.cache;

import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.WarningLimit;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.springframework.cache.Cache;
import org.springframework.core.NativeDetector;

/** How far the class of a cache departs from those of Spring and Redisson, whose behavior is known. */
enum Customization {
    NONE,

    /** It may change how entries are stored or evicted. */
    WRITES,

    /** It may also choose the entry by the tenant of the calling thread, without this being visible. */
    LOOKUPS;

    private static final Logger log = SanitizingLogger.named("io.coordination.cache");
    private static final Pattern KNOWN = Pattern.compile(
            "org\\.(springframework|redisson)\\..*\\.(ConcurrentMap|Caffeine|JCache|Redis|Redisson)Cache");
    private static final Set<String> LOOKUP_METHODS = Set.of("get", "lookup", "getCacheWriter");
    private static final WarningLimit warning = new WarningLimit();

    private static final ClassValue<Optional<Customization>> OF_CLASS = new ClassValue<>() {
        @Override
        protected Optional<Customization> computeValue(Class<?> type) {
            Set<String> methods = new HashSet<>();
            for (Class<?> own = type; !KNOWN.matcher(own.getName()).matches(); own = own.getSuperclass()) {
                if (own == Object.class) {
                    return Optional.empty();
                }
                if (NativeDetector.inNativeImage()) {
                    // The methods of the class may be hidden
                    methods.addAll(LOOKUP_METHODS);
                }
                Stream.of(own.getDeclaredMethods()).forEach(method -> methods.add(method.getName()));
            }
            return Optional.of(
                    methods.isEmpty() ? NONE : Collections.disjoint(methods, LOOKUP_METHODS) ? WRITES : LOOKUPS);
        }
    };

    /** Returns nothing if the cache extends no known class. */
    static Optional<Customization> of(Cache cache) {
        return OF_CLASS.get(cache.getClass());
    }

    /** Runs an eviction through a custom class. A retry would be of no use if it needs its caller's tenant. */
    static void attempt(String cache, Runnable eviction) {
        try {
            eviction.run();
        } catch (RuntimeException failure) {
            log.atLevel(warning.once(cache) ? Level.WARN : Level.DEBUG)
                    .setCause(failure)
                    .log(
                            "The class of the cache \"{}\" has failed to evict outside of the original call. Let it work on threads without a tenant. This is logged once.",
                            cache);
        }
    }
}
