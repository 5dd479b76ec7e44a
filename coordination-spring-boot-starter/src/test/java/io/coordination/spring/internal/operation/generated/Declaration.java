package io.coordination.spring.internal.operation.generated;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The annotations and the return type of a method. */
record Declaration(Transaction transaction, Set<Feature> features) {

    enum Transaction {
        NONE,
        REQUIRED,
        READ_ONLY,
        REQUIRES_NEW,
        NESTED,
        NOT_SUPPORTED,
        SUPPORTS
    }

    enum Feature {
        /** An operation with an id. */
        OPERATION,
        NO_ROLLBACK,
        DURABLE,
        KEY,
        RETRY,
        LOCK,
        /** The method returns a {@code CompletableFuture}. */
        FUTURE;

        boolean needsOperation() {
            return this == NO_ROLLBACK || this == DURABLE || this == KEY || this == RETRY;
        }
    }

    static Declaration of(Transaction transaction, Feature... features) {
        return new Declaration(transaction, Set.of(features));
    }

    static Stream<Declaration> all() {
        List<Set<Feature>> sets = new ArrayList<>(List.of(Set.of()));
        for (Feature added : Feature.values()) {
            for (Set<Feature> others : List.copyOf(sets)) {
                sets.add(Stream.concat(others.stream(), Stream.of(added)).collect(Collectors.toSet()));
            }
        }
        return Stream.of(Transaction.values())
                .flatMap(transaction -> sets.stream().map(features -> new Declaration(transaction, features)))
                .filter(Declaration::isValid);
    }

    boolean has(Feature feature) {
        return features.contains(feature);
    }

    /** The retry of a future would leave the thread of the program. Other combinations are left out to start sooner. */
    boolean isValid() {
        return (has(Feature.OPERATION) || features.stream().noneMatch(Feature::needsOperation))
                && !(has(Feature.RETRY) && has(Feature.FUTURE))
                && !(has(Feature.NO_ROLLBACK) && (has(Feature.RETRY) || has(Feature.FUTURE)));
    }

    Declaration withoutStarter() {
        return has(Feature.FUTURE) ? of(transaction, Feature.FUTURE) : of(transaction);
    }

    Stream<Declaration> simpler() {
        Stream<Declaration> withFewerFeatures = features.stream().sorted().map(removed -> {
            Set<Feature> rest = EnumSet.copyOf(features);
            rest.remove(removed);
            return new Declaration(transaction, rest);
        });
        Stream<Declaration> withPlainerTransaction = Stream.of(Transaction.NONE, Transaction.REQUIRED)
                .filter(plainer -> plainer.compareTo(transaction) < 0)
                .map(plainer -> new Declaration(plainer, features));
        return Stream.concat(withFewerFeatures, withPlainerTransaction).filter(Declaration::isValid);
    }

    /** Also the name of the method. */
    @Override
    public String toString() {
        return Stream.concat(features.stream().sorted(), Stream.of(transaction))
                .map(Object::toString)
                .collect(Collectors.joining("_"));
    }
}
