package io.coordination.spring.internal.operation.generated;

import static io.coordination.spring.internal.operation.generated.ConcurrentProgram.ACCOUNTS;
import static io.coordination.spring.internal.operation.generated.ConcurrentProgram.KEYS;

import io.coordination.spring.internal.operation.generated.ConcurrentProgram.Kind;
import io.coordination.spring.internal.operation.generated.Declaration.Feature;
import io.coordination.spring.internal.operation.generated.Declaration.Transaction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Generates one caller that follows the manual. Keys and locks have one order, by their <em>rank</em>: that of a lock is
 * its account, and those of the keys are negative.
 */
final class CallerGenerator {

    private static final int MAX_DEPTH = 3;

    /** The ranks that a transaction keeps, and the accounts whose rows it has locked. */
    private record OpenTransaction(Set<Integer> kept, Set<Integer> written, Set<Integer> writtenBySuspended) {}

    /**
     * What encloses a step.
     *
     * @param held the ranks that enclosing steps hold
     * @param loose those among them that are not reentrant
     */
    private record Place(
            int depth,
            Set<Integer> held,
            Set<Integer> loose,
            @Nullable OpenTransaction transaction) {

        /** The steps after a caught failure cannot know which locks it has reached. */
        Place withinCatch() {
            return transaction == null
                    ? this
                    : new Place(
                            depth,
                            held,
                            loose,
                            new OpenTransaction(
                                    new HashSet<>(transaction.kept),
                                    transaction.written,
                                    transaction.writtenBySuspended));
        }
    }

    private final RandomGenerator random;
    private final Kind kind;
    private final boolean hasSavepoints;
    private int highestRank = -KEYS;
    private boolean hasLostLease;

    CallerGenerator(RandomGenerator random, Kind kind, boolean hasSavepoints) {
        this.random = random;
        this.kind = kind;
        this.hasSavepoints = hasSavepoints;
    }

    Step generate() {
        Place outside = new Place(0, Set.of(), Set.of(), null);
        return kind == Kind.CROWDED ? call(outside, Transaction.REQUIRED, Set.of()) : call(outside);
    }

    private Step call(Place place) {
        List<Transaction> transactions =
                new ArrayList<>(List.of(Transaction.NONE, Transaction.NONE, Transaction.REQUIRED));
        if (place.transaction != null && hasSavepoints) {
            transactions.add(Transaction.NESTED);
        }
        // Four callers with two connections each leave some for the rollbacks
        if (place.depth == 1 && kind != Kind.CROWDED) {
            transactions.add(Transaction.REQUIRES_NEW);
        }
        Set<Feature> features = features();
        if (features.contains(Feature.OPERATION) && chance(25)) {
            features.add(chance(75) ? Feature.RETRY : Feature.NO_ROLLBACK);
        }
        return call(place, pick(transactions), features);
    }

    private Set<Feature> features() {
        Set<Feature> features = EnumSet.noneOf(Feature.class);
        if (chance(65)) {
            features.add(Feature.LOCK);
        }
        if (chance(60)) {
            features.add(Feature.OPERATION);
            Stream.of(Feature.DURABLE, Feature.KEY).filter(_ -> chance(40)).forEach(features::add);
        }
        return features;
    }

    private Step.Call call(Place place, Transaction transaction, Set<Feature> wanted) {
        Set<Feature> features = new HashSet<>(wanted);
        boolean isFuture = features.contains(Feature.FUTURE);
        List<Integer> keys = features.contains(Feature.KEY) ? take(place, -KEYS, 0, 1, isFuture) : List.of();
        List<Integer> accounts =
                features.contains(Feature.LOCK) ? take(place, 0, ACCOUNTS, random.nextInt(1, 3), isFuture) : List.of();
        features.removeIf(
                feature -> feature == Feature.KEY && keys.isEmpty() || feature == Feature.LOCK && accounts.isEmpty());

        OpenTransaction open = place.transaction;
        if (open != null && !isFuture) {
            open.kept.addAll(union(keys, accounts));
        }
        if (transaction == Transaction.REQUIRES_NEW || transaction == Transaction.REQUIRED && open == null) {
            open = new OpenTransaction(new HashSet<>(), new HashSet<>(), open == null ? Set.of() : open.written);
        }
        Place inside = new Place(place.depth + 1, union(place.held, union(keys, accounts)), place.loose, open);
        int rankBefore = highestRank;
        List<Step> body = isFuture ? maybeThrow(new ArrayList<>()) : body(inside);
        // A retry would take the locks of its body again while it keeps the later ones
        if (isOrdered() && highestRank != rankBefore) {
            features.remove(Feature.RETRY);
        }
        return new Step.Call(
                new Declaration(transaction, features), keys.isEmpty() ? 0 : keys.getFirst() + KEYS, accounts, body);
    }

    private List<Step> body(Place place) {
        List<Step> body = new ArrayList<>();
        for (int left = random.nextInt(1, 4); left > 0 && !hasLostLease; left--) {
            boolean isCaught = chance(30);
            Step step = step(isCaught ? place.withinCatch() : place);
            if (step != null) {
                body.add(isCaught ? new Step.Catch(step) : step);
            }
        }
        return maybeThrow(body);
    }

    private List<Step> maybeThrow(List<Step> body) {
        if (chance(18)) {
            body.add(new Step.Throw(chance(50)));
        }
        return body;
    }

    private @Nullable Step step(Place place) {
        List<Integer> writable = place.held.stream()
                .filter(rank -> rank >= 0 && mayWrite(place, rank))
                .sorted()
                .toList();
        if (!writable.isEmpty() && (place.depth >= MAX_DEPTH || chance(40))) {
            return deposit(place, pick(writable), false);
        }
        if (place.depth >= MAX_DEPTH) {
            return null;
        }
        return switch (random.nextInt(10)) {
            case 0, 1 -> lease(place);
            case 2 -> new Step.Futures(List.of(future(place), future(place)));
            // A cycle through a wait without a thread is not detected, and a Mono takes no part in a transaction
            case 3 ->
                kind == Kind.DISORDERED || place.transaction != null
                        ? call(place)
                        : take(place, 0, ACCOUNTS, 1, true).stream()
                                .map(Step.Mono::new)
                                .findAny()
                                .orElse(null);
            default -> call(place);
        };
    }

    private Step.Call future(Place place) {
        return call(place, Transaction.NONE, union(features(), Set.of(Feature.FUTURE)));
    }

    private @Nullable Step lease(Place place) {
        List<Integer> accounts = take(place, 0, ACCOUNTS, 1, true);
        if (accounts.isEmpty()) {
            return null;
        }
        int account = accounts.getFirst();
        // Nor is a cycle through a lease that is not bound
        boolean isBound = kind == Kind.DISORDERED || chance(50);
        Place inside = new Place(
                place.depth + 1,
                union(place.held, accounts),
                isBound ? place.loose : union(place.loose, accounts),
                place.transaction);
        // A rollback takes a lost lock again, which keeps the order only if it is the last one
        boolean losesLease = kind == Kind.ORDERED && account == highestRank && mayWrite(place, account) && chance(25);
        hasLostLease |= losesLease;
        return new Step.Lease(isBound, account, losesLease ? List.of(deposit(inside, account, true)) : body(inside));
    }

    private static Step deposit(Place place, int account, boolean losesLease) {
        if (place.transaction != null) {
            place.transaction.written.add(account);
        }
        return new Step.Deposit(account, losesLease);
    }

    /** A transaction would wait forever for a row of the one that it has suspended. */
    private static boolean mayWrite(Place place, int account) {
        return place.transaction == null || !place.transaction.writtenBySuspended.contains(account);
    }

    /** Chooses up to {@code count} ranks of a range, in any order. If they must be new, no enclosing step holds them. */
    private List<Integer> take(Place place, int from, int to, int count, boolean mustBeNew) {
        List<Integer> allowed = new ArrayList<>(IntStream.range(from, to)
                .filter(rank -> !(mustBeNew ? place.held : place.loose).contains(rank))
                .filter(rank -> !isOrdered()
                        || rank >= highestRank
                        || place.held.contains(rank)
                        || place.transaction != null && place.transaction.kept.contains(rank))
                .boxed()
                .toList());
        List<Integer> taken = new ArrayList<>();
        while (taken.size() < count && !allowed.isEmpty()) {
            taken.add(pick(allowed));
            allowed.removeAll(taken);
            highestRank = Math.max(highestRank, taken.getLast());
        }
        return taken;
    }

    private boolean isOrdered() {
        return kind == Kind.ORDERED || kind == Kind.CROWDED;
    }

    private static <T> Set<T> union(Collection<T> some, Collection<T> others) {
        Set<T> all = new HashSet<>(some);
        all.addAll(others);
        return all;
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
