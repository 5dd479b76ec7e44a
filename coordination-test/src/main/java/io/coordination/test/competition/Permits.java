package io.coordination.test.competition;

import io.coordination.lock.Permit;
import io.coordination.lock.Resource;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Maps the resources of permits to their lock, for cases in which only a resource is known. */
final class Permits {

    private static final Pattern PERMIT_SUFFIX_PATTERN =
            Pattern.compile(Pattern.quote(Permit.SEPARATOR) + "[1-9]\\d{0,2}$");

    private Permits() {}

    /** Returns the lock of a permit whose number is above zero, or else the resource itself. */
    static Resource lockOf(Resource resource) {
        return Resource.of(
                resource.name(), PERMIT_SUFFIX_PATTERN.matcher(resource.key()).replaceFirst(""));
    }

    /** Returns a predicate that matches the given lock and its permits. */
    static Predicate<Resource> matcher(Resource lock) {
        return resource -> resource.equals(lock) || lockOf(resource).equals(lock);
    }

    static List<Resource> firstPermits(int count, Resource lock) {
        return IntStream.range(0, count)
                .mapToObj(number -> new Permit(lock, number, count).resource())
                .toList();
    }
}
