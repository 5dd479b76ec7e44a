package io.coordination.redis;

import io.coordination.lock.AcquireAnswer;
import io.coordination.lock.LeaseBatches;
import io.coordination.lock.LeaseRelease;
import io.coordination.lock.LeaseRequest;
import io.coordination.lock.ReleaseAnswer;
import io.coordination.lock.RenewAnswer;
import io.coordination.lock.Resource;
import io.coordination.lock.Ticket;
import io.coordination.lock.internal.RequestDeadline;
import io.coordination.redis.RedisDriver.Invocation;
import io.coordination.runtime.Callbacks;
import io.coordination.runtime.Workers;
import io.coordination.runtime.internal.Futures;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.InvalidDataAccessApiUsageException;

/**
 * Acquires, renews and releases many leases in one script. With {@linkplain Sharding shards}, where a script can use only one lock, the
 * scripts for all locks share a round trip.
 */
final class LeaseScripts implements LeaseBatches {

    /** Redis serves no other client while a script runs. A script with this many locks takes about two milliseconds. */
    private static final int MAX_LOCKS_PER_SCRIPT = 250;

    private static final Script ACQUIRE = Script.read("now", "deadline", "batch", "take", "acquire");
    private static final Script SEARCH_PERMITS = Script.read("now", "deadline", "batch", "take", "permit");
    private static final Script FIND_HOLDER = Script.read("now", "batch", "holder");
    private static final Script RENEW = Script.read("now", "deadline", "batch", "renew");
    private static final Script RELEASE = Script.read("now", "batch", "release");
    private static final Script CHECK_FREE = Script.read("now", "batch", "free");
    private static final Script REACQUIRE = Script.read("now", "deadline", "reacquire");
    private static final Script SEND = Script.read("send");

    private static final ReleaseAnswer RELEASED = new ReleaseAnswer.Released();

    private final DedicatedRedisConnections connections;
    private final String prefix;
    private final String channel;
    private final int replicas;
    private final Sharding sharding;
    private final RequestDeadline deadline = new RequestDeadline(RedisDriver.TIMEOUT, System::nanoTime);

    private final ShardedPermits shardedPermits = new ShardedPermits(
            requests -> runAcquireScript(SEARCH_PERMITS, requests, AcquireScriptCodec::singleKeySearchArguments),
            locks -> availabilityChecks(locks, ""));

    /** Takes replies off the client's event loop, because the manager calls observers, which may use Redis. */
    private final Executor replyExecutor = Callbacks.on(Workers.onDemand("coordination-redis-replies"));

    /** The driver used to wait for replicas, or null if waiting is disabled. */
    private final @Nullable RedisDriver replicationDriver;

    /** @param channel the channel on which wake-ups are published */
    LeaseScripts(DedicatedRedisConnections connections, String prefix, String channel, int replicas) {
        this.channel = channel;
        this.connections = connections;
        this.prefix = prefix;
        this.replicas = replicas;
        this.sharding = new Sharding(connections.mainDriver(), prefix + ":lock:");
        this.replicationDriver = replicas > 0 ? connections.newDriver() : null;
    }

    @Override
    public boolean isAsynchronous() {
        return !connections.isImplicit()
                && replicationDriver == null
                && connections.mainDriver().isAsynchronous();
    }

    @Override
    public List<CompletableFuture<AcquireAnswer>> acquire(List<LeaseRequest> requests) {
        return afterProbe(requests, this::acquireNow);
    }

    /** The first call waits for the probe of {@link Sharding}, without blocking if the store is asynchronous. */
    private <R, A> List<CompletableFuture<A>> afterProbe(
            List<R> requests, Function<List<R>, List<CompletableFuture<A>>> call) {
        if (requests.isEmpty()) {
            return List.of();
        }
        CompletableFuture<Boolean> probe = sharding.detect();
        if (probe.isDone() || !isAsynchronous()) {
            Futures.join(probe);
            return call.apply(requests);
        }
        CompletableFuture<List<CompletableFuture<A>>> answers = probe.whenCompleteAsync(
                        (isSharded, failure) -> {}, replyExecutor)
                .thenApply(isSharded -> call.apply(requests));
        return IntStream.range(0, requests.size())
                .mapToObj(i -> answers.thenCompose(sent -> sent.get(i)))
                .toList();
    }

    private List<CompletableFuture<AcquireAnswer>> acquireNow(List<LeaseRequest> requests) {
        if (requests.stream().allMatch(request -> request.permit() == null)) {
            return runAcquireScript(ACQUIRE, requests, AcquireScriptCodec::acquireArguments);
        }
        if (!sharding.isSharded()) {
            return runAcquireScript(SEARCH_PERMITS, requests, AcquireScriptCodec::searchArguments);
        }
        return shardedPermits.acquire(requests);
    }

    private List<CompletableFuture<AcquireAnswer>> runAcquireScript(
            Script script, List<LeaseRequest> requests, Function<LeaseRequest, List<String>> arguments) {
        List<Invocation> invocations = invocations(requests, LeaseRequest::resource, arguments);
        List<Invocation> withHighestToken = invocations.stream()
                .map(locks -> new Invocation(withHighestTokenKey(locks.keys()), locks.arguments()))
                .toList();
        if (replicationDriver == null) {
            List<CompletableFuture<AcquireAnswer>> answers = answers(
                    requests,
                    invocations,
                    runBeforeDeadline(connections.mainDriver(), script, withHighestToken, requests.get(0)),
                    this::parseAcquireReply);
            return sharding.isSharded()
                    ? IntStream.range(0, requests.size())
                            .mapToObj(i -> orHolderIfSlotMoves(answers.get(i), requests.get(i)))
                            .toList()
                    : answers;
        }
        RedisDriver.ReplicatedReplies result = replicationDriver.runAndAwaitReplicas(
                script, withDeadline(withHighestToken, deadline.of(requests.get(0))), replicas);
        if (result.replies().stream()
                .anyMatch(reply -> reply.handle((values, failure) -> hasErrorCode(failure, "LATE"))
                        .join())) {
            deadline.onRefused();
            result = replicationDriver.runAndAwaitReplicas(
                    script, withDeadline(withHighestToken, RequestDeadline.NONE), replicas);
        }
        List<CompletableFuture<AcquireAnswer>> answers =
                answers(requests, invocations, result.replies(), this::parseAcquireReply);
        return result.replicas() >= replicas ? answers : revokeGrants(requests, answers, result.replicas());
    }

    private CompletableFuture<AcquireAnswer> orHolderIfSlotMoves(
            CompletableFuture<AcquireAnswer> answer, LeaseRequest request) {
        return answer.exceptionallyCompose(failure -> {
            if (!hasErrorCode(failure, "TRYAGAIN")) {
                return answer;
            }
            return runForEach(
                            FIND_HOLDER,
                            List.of(request),
                            LeaseRequest::resource,
                            own -> List.of(own.ticket().toString()),
                            AcquireScriptCodec::parseHolderReply)
                    .get(0);
        });
    }

    private AcquireAnswer parseAcquireReply(LeaseRequest request, Object reply) {
        AcquireAnswer answer = AcquireScriptCodec.parseReply(request, reply);
        deadline.onAnswer(answer);
        return answer;
    }

    private List<String> withHighestTokenKey(List<String> locks) {
        List<String> keys = new ArrayList<>(locks);
        keys.add(sharding.highestTokenKey(locks.get(0)));
        return keys;
    }

    /** Releases the leases that too few replicas have acknowledged, and fails their requests. */
    private List<CompletableFuture<AcquireAnswer>> revokeGrants(
            List<LeaseRequest> requests, List<CompletableFuture<AcquireAnswer>> answers, long acknowledged) {
        List<CompletableFuture<AcquireAnswer>> results = new ArrayList<>(answers);
        List<LeaseRelease> releases = new ArrayList<>();
        for (int i = 0; i < requests.size(); i++) {
            LeaseRequest request = requests.get(i);
            Resource grantedResource = answers.get(i)
                    .handle((answer, failure) -> grantedResource(request, answer))
                    .join();
            if (grantedResource != null) {
                releases.add(new LeaseRelease(grantedResource, request.ticket()));
                results.set(
                        i,
                        CompletableFuture.failedFuture(new IllegalStateException("Only " + acknowledged + " of "
                                + replicas + " replicas acknowledged the lease on " + grantedResource
                                + ", so it was released. See coordination.redis.wait-replicas.")));
            }
        }
        release(releases).forEach(Futures::join);
        return results;
    }

    private static @Nullable Resource grantedResource(LeaseRequest request, @Nullable AcquireAnswer answer) {
        if (answer instanceof AcquireAnswer.PermitGranted found) {
            return found.permit().resource();
        }
        return answer instanceof AcquireAnswer.Granted ? request.resource() : null;
    }

    AcquireAnswer.@Nullable Granted reacquire(Ticket released, LeaseRequest request) {
        if (replicationDriver != null) {
            return null;
        }
        Futures.join(sharding.detect());
        Invocation invocation = new Invocation(
                withHighestTokenKey(List.of(key(request.resource()))),
                List.of(
                        released.toString(),
                        request.ticket().toString(),
                        request.holder().thread(),
                        AcquireScriptCodec.toMicros(request.lease())));
        List<?> reply =
                Futures.join(runBeforeDeadline(connections.mainDriver(), REACQUIRE, List.of(invocation), request)
                        .get(0));
        long tokenBase = (Long) reply.get(0);
        return tokenBase == 0 ? null : new AcquireAnswer.Granted(tokenBase, request.sentAt(), false);
    }

    @Override
    public List<CompletableFuture<RenewAnswer>> renew(List<LeaseRequest> requests) {
        return afterProbe(requests, this::renewNow);
    }

    private List<CompletableFuture<RenewAnswer>> renewNow(List<LeaseRequest> requests) {
        List<Invocation> invocations = invocations(
                requests,
                LeaseRequest::resource,
                request -> List.of(request.ticket().toString(), AcquireScriptCodec.toMicros(request.lease())));
        return answers(
                requests,
                invocations,
                runBeforeDeadline(connections.renewalDriver(), RENEW, invocations, requests.get(0)),
                (request, answer) -> answer.equals(0L)
                        ? new RenewAnswer.NotHeld()
                        : new RenewAnswer.Renewed(request.sentAt(), answer.equals(2L)));
    }

    @Override
    public List<CompletableFuture<ReleaseAnswer>> release(List<LeaseRelease> releases) {
        return afterProbe(releases, this::releaseNow);
    }

    private List<CompletableFuture<ReleaseAnswer>> releaseNow(List<LeaseRelease> releases) {
        return runForEach(
                RELEASE,
                releases,
                LeaseRelease::resource,
                release -> List.of(release.ticket().toString()),
                (release, answer) -> RELEASED);
    }

    /**
     * Returns the locks that are free. A lock that cannot be read counts as held, but the call fails if none can be
     * read.
     */
    List<Resource> findFreeLocks(List<Resource> awaitedLocks, String process) {
        List<CompletableFuture<Boolean>> answers =
                afterProbe(awaitedLocks, locks -> availabilityChecks(locks, process));
        List<Resource> available = IntStream.range(0, awaitedLocks.size())
                .filter(i -> answers.get(i).exceptionally(failure -> false).join())
                .mapToObj(awaitedLocks::get)
                .toList();
        if (answers.stream().allMatch(CompletableFuture::isCompletedExceptionally)) {
            answers.forEach(Futures::join);
        }
        return available;
    }

    private List<CompletableFuture<Boolean>> availabilityChecks(List<Resource> locks, String process) {
        return runForEach(
                CHECK_FREE, locks, Function.identity(), lock -> List.of(process), (lock, answer) -> answer.equals(1L));
    }

    /**
     * Fails if Redis does not respond. Requires only the permissions needed for locking, and names a key because some
     * hosted services refuse a script without one.
     */
    void ping() {
        connections.mainDriver().call(CHECK_FREE, List.of(key(Resource.named("ping"))), channel, "");
    }

    void close() {
        if (replicationDriver != null) {
            replicationDriver.close();
        }
        if (connections.isImplicit()) {
            connections.close();
        }
    }

    /** Runs a script that has no deadline, and returns the answer to each request. */
    private <R, A> List<CompletableFuture<A>> runForEach(
            Script script,
            List<R> requests,
            Function<R, Resource> resource,
            Function<R, List<String>> arguments,
            BiFunction<R, Object, A> replyParser) {
        List<Invocation> invocations = invocations(requests, resource, arguments);
        return answers(requests, invocations, run(connections.mainDriver(), script, invocations), replyParser);
    }

    /** Repeats each invocation that Redis refuses as late. */
    private List<CompletableFuture<List<?>>> runBeforeDeadline(
            RedisDriver redis, Script script, List<Invocation> invocations, LeaseRequest first) {
        List<CompletableFuture<List<?>>> results = run(redis, script, withDeadline(invocations, deadline.of(first)));
        return IntStream.range(0, results.size())
                .mapToObj(i -> results.get(i).exceptionallyCompose(failure -> {
                    if (!hasErrorCode(failure, "LATE")) {
                        return results.get(i);
                    }
                    deadline.onRefused();
                    return run(redis, script, withDeadline(List.of(invocations.get(i)), RequestDeadline.NONE))
                            .get(0);
                }))
                .toList();
    }

    private static List<Invocation> withDeadline(List<Invocation> invocations, long micros) {
        return invocations.stream()
                .map(invocation -> new Invocation(
                        invocation.keys(),
                        Stream.concat(invocation.arguments().stream(), Stream.of(Long.toString(micros)))
                                .toList()))
                .toList();
    }

    private static boolean hasErrorCode(@Nullable Throwable failure, String code) {
        return failure != null
                && String.valueOf(NestedExceptionUtils.getMostSpecificCause(failure)
                                .getMessage())
                        .startsWith(code + " ");
    }

    private List<CompletableFuture<List<?>>> run(RedisDriver redis, Script script, List<Invocation> invocations) {
        Executor executor = isAsynchronous() ? replyExecutor : Runnable::run;
        List<CompletableFuture<List<?>>> results = redis.run(script, invocations).stream()
                .map(result -> result.whenCompleteAsync(
                        (reply, failure) -> {
                            if (failure != null) {
                                sharding.onFailure(failure);
                            }
                        },
                        executor))
                .toList();
        if (!isAsynchronous()) {
            results.forEach(result -> result.handle((answer, failure) -> true).join());
        }
        return results;
    }

    private <R> List<Invocation> invocations(
            List<R> requests, Function<R, Resource> resource, Function<R, List<String>> arguments) {
        int size = sharding.isSharded() ? 1 : MAX_LOCKS_PER_SCRIPT;
        List<Invocation> invocations = new ArrayList<>();
        for (int from = 0; from < requests.size(); from += size) {
            Invocation invocation = new Invocation(new ArrayList<>(), new ArrayList<>(List.of(channel)));
            for (R request : requests.subList(from, Math.min(requests.size(), from + size))) {
                invocation.keys().add(key(resource.apply(request)));
                invocation.arguments().addAll(arguments.apply(request));
            }
            invocations.add(invocation);
        }
        return invocations;
    }

    /** Maps each request to its part of the script's reply, and sends the wake-ups that follow those parts. */
    private <R, A> List<CompletableFuture<A>> answers(
            List<R> requests,
            List<Invocation> invocations,
            List<CompletableFuture<List<?>>> results,
            BiFunction<R, Object, A> replyParser) {
        List<CompletableFuture<A>> answers = new ArrayList<>(requests.size());
        for (int i = 0; i < invocations.size(); i++) {
            List<String> keys = invocations.get(i).keys();
            CompletableFuture<List<?>> result = results.get(i).thenApply(replies -> {
                sendWakeUps(replies.subList(keys.size(), replies.size()));
                return replies;
            });
            for (int position = 0; position < keys.size(); position++) {
                int index = position;
                R request = requests.get(answers.size());
                answers.add(result.thenApply(replies -> {
                    if (replies.get(index) instanceof String error) {
                        throw new InvalidDataAccessApiUsageException(
                                "Redis rejected a command on " + keys.get(index) + ": " + error);
                    }
                    return replyParser.apply(request, replies.get(index));
                }));
            }
        }
        return answers;
    }

    /** A failure only delays the waiters until their next poll. */
    private void sendWakeUps(List<?> texts) {
        if (!texts.isEmpty()) {
            List<String> arguments = texts.stream().map(String::valueOf).toList();
            connections.mainDriver().run(SEND, List.of(new Invocation(List.of(channel), arguments)));
        }
    }

    /**
     * Includes the length of the name, so that the name and the key are unambiguous whatever characters they contain.
     */
    private String key(Resource resource) {
        return prefix + ":lock:" + resource.name().length() + ":" + resource.name() + ":" + resource.key();
    }
}
