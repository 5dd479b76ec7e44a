package io.coordination.redis;

import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LockStatus;
import io.coordination.lock.Permit;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** Builds the arguments and parses the replies of {@code acquire.lua} and {@code permit.lua}. */
final class Claims {

    private Claims() {}

    static List<String> plain(LeaseRequest request) {
        return List.of(request.ticket().toString(), request.holder().thread(), micros(request.lease()));
    }

    static List<String> search(LeaseRequest request) {
        Permit first = request.permit();
        return first == null ? search(request, 0, 0) : search(request, first.number(), first.limit());
    }

    /** Treats a permit as a lock with a single permit, so that the script accesses no other key. */
    static List<String> searchOfOneKey(LeaseRequest request) {
        return search(request, 0, request.permit() == null ? 0 : 1);
    }

    private static List<String> search(LeaseRequest request, int first, int limit) {
        List<String> arguments = new ArrayList<>(plain(request));
        arguments.add(Integer.toString(first));
        arguments.add(Integer.toString(limit));
        return arguments;
    }

    static AcquireAnswer answer(LeaseRequest request, Object answer) {
        if (answer instanceof Long base) {
            return granted(request, base);
        }
        List<?> values = (List<?>) answer;
        Permit first = request.permit();
        if (first == null) {
            return busy(values);
        }
        return values.isEmpty()
                ? new AcquireAnswer.NoFreePermit()
                : new AcquireAnswer.PermitGranted(
                        first.plus(((Long) values.get(0)).intValue()), granted(request, (Long) values.get(1)));
    }

    private static AcquireAnswer.Granted granted(LeaseRequest request, long base) {
        return new AcquireAnswer.Granted(Math.abs(base), request.sentAt(), base < 0);
    }

    private static AcquireAnswer.Busy busy(List<?> values) {
        Duration askAgain = Duration.of((Long) values.get(0), ChronoUnit.MICROS);
        if (values.size() == 1) {
            return new AcquireAnswer.Busy(askAgain, null);
        }
        String holder = String.valueOf(values.get(1));
        return new AcquireAnswer.Busy(
                askAgain, holder + " (" + values.get(2) + ")", LockStatus.Elsewhere.read(holder, (Long) values.get(3)));
    }

    static String micros(Duration duration) {
        return Long.toString(duration.toNanos() / 1_000);
    }
}
