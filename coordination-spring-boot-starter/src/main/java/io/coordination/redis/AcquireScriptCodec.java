package io.coordination.redis;

import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.LockStatus;
import io.coordination.lock.Permit;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** Builds the arguments and parses the replies of {@code acquire.lua}, {@code permit.lua} and {@code holder.lua}. */
final class AcquireScriptCodec {

    private AcquireScriptCodec() {}

    static List<String> acquireArguments(LeaseRequest request) {
        return List.of(request.ticket().toString(), request.holder().thread(), toMicros(request.lease()));
    }

    static List<String> searchArguments(LeaseRequest request) {
        Permit first = request.permit();
        return first == null ? searchArguments(request, 0, 0) : searchArguments(request, first.number(), first.limit());
    }

    /** Builds arguments that limit the search to the requested permit, so that the script accesses no other key. */
    static List<String> singleKeySearchArguments(LeaseRequest request) {
        return searchArguments(request, 0, request.permit() == null ? 0 : 1);
    }

    private static List<String> searchArguments(LeaseRequest request, int first, int limit) {
        List<String> arguments = new ArrayList<>(acquireArguments(request));
        arguments.add(Integer.toString(first));
        arguments.add(Integer.toString(limit));
        return arguments;
    }

    static AcquireAnswer parseReply(LeaseRequest request, Object reply) {
        if (reply instanceof Long tokenBase) {
            return toGranted(request, tokenBase);
        }
        List<?> values = (List<?>) reply;
        Permit first = request.permit();
        if (first == null) {
            return parseBusy(values);
        }
        return values.isEmpty()
                ? new AcquireAnswer.NoFreePermit()
                : new AcquireAnswer.PermitGranted(
                        first.plus(((Long) values.get(0)).intValue()), toGranted(request, (Long) values.get(1)));
    }

    static AcquireAnswer parseHolderReply(LeaseRequest request, Object reply) {
        if (!(reply instanceof List<?> holder)) {
            throw new SlotMovingException(request.resource());
        }
        return request.permit() == null ? parseBusy(holder) : new AcquireAnswer.NoFreePermit();
    }

    private static AcquireAnswer.Granted toGranted(LeaseRequest request, long tokenBase) {
        return new AcquireAnswer.Granted(Math.abs(tokenBase), request.sentAt(), tokenBase < 0);
    }

    private static AcquireAnswer.Busy parseBusy(List<?> values) {
        Duration retryAfter = Duration.of((Long) values.get(0), ChronoUnit.MICROS);
        if (values.size() == 1) {
            return new AcquireAnswer.Busy(retryAfter, null);
        }
        String holder = String.valueOf(values.get(1));
        return new AcquireAnswer.Busy(
                retryAfter, holder + " (" + values.get(2) + ")", LockStatus.Elsewhere.read(holder, (Long)
                        values.get(3)));
    }

    static String toMicros(Duration duration) {
        return Long.toString(duration.toNanos() / 1_000);
    }
}
