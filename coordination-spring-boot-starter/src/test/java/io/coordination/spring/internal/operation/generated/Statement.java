package io.coordination.spring.internal.operation.generated;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A statement of a generated program. */
sealed interface Statement {

    enum Action implements Statement {
        /** Adds a row, with JPA if the application has it and a transaction is open. */
        INSERT,
        READ,
        /** Fails with an SQL error, after which PostgreSQL accepts no further statement. */
        INSERT_DUPLICATE,
        SET_ROLLBACK_ONLY,
        THROW,
        THROW_CHECKED,
        /** Throws unless an earlier one of the program has, so that a retry can succeed. */
        THROW_ONCE,
        PUBLISH,
        SET_TIMER,
        TRANSITION
    }

    /** The statements in a block run in order. */
    record Block(Scope scope, List<Statement> body) implements Statement {

        Block(Scope scope, Statement... body) {
            this(scope, List.of(body));
        }

        /** Returns the blocks that differ from this one by a single simplification, the largest first. */
        Stream<Block> simpler() {
            Stream<Block> withoutOne = positions().map(i -> replace(i, List.of()));
            Stream<Block> unwrapped = positions()
                    .flatMap(i -> body.get(i) instanceof Block inner ? Stream.of(replace(i, inner.body)) : Stream.of());
            Stream<Block> simplerInside = positions()
                    .flatMap(i -> body.get(i) instanceof Block inner
                            ? inner.simpler().map(simpler -> replace(i, List.of(simpler)))
                            : Stream.of());
            Stream<Block> simplerScope = scope instanceof Scope.Call call
                    ? call.simpler().map(simpler -> new Block(simpler, body))
                    : Stream.of();
            return Stream.of(withoutOne, unwrapped, simplerInside, simplerScope).flatMap(blocks -> blocks);
        }

        private Stream<Integer> positions() {
            return IntStream.range(0, body.size()).boxed();
        }

        private Block replace(int position, List<Statement> replacement) {
            List<Statement> changed = new ArrayList<>(body);
            changed.remove(position);
            changed.addAll(position, replacement);
            return new Block(scope, changed);
        }

        @Override
        public String toString() {
            return body.stream().map(Object::toString).collect(Collectors.joining("; ", scope + " { ", " }"));
        }
    }
}
