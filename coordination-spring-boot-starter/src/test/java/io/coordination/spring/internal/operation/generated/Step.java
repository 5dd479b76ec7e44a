package io.coordination.spring.internal.operation.generated;

import java.util.List;
import java.util.stream.Collectors;

/** What a caller of a {@link ConcurrentProgram} does. Keys and accounts are numbered from 0. */
sealed interface Step {

    default String describe() {
        return switch (this) {
            case Call(Declaration declaration, int key, List<Integer> accounts, List<Step> body) ->
                declaration
                        + (declaration.has(Declaration.Feature.KEY) ? " key " + key : "")
                        + (accounts.isEmpty() ? "" : " " + accounts)
                        + describe(body);
            case Lease(boolean isBound, int account, List<Step> body) ->
                (isBound ? "run " : "acquire ") + account + describe(body);
            case Futures(List<Call> calls) -> "futures" + describe(calls);
            case Mono(int account) -> "mono " + account;
            case Catch(Step step) -> "try " + step.describe();
            case Deposit(int account, boolean losesLease) -> (losesLease ? "lose and deposit " : "deposit ") + account;
            case Meet _ -> "meet";
            case Throw(boolean isOnce) -> isOnce ? "throw once" : "throw";
        };
    }

    private static String describe(List<? extends Step> steps) {
        return steps.stream().map(Step::describe).collect(Collectors.joining("; ", " { ", " }"));
    }

    /** Calls an annotated method, whose lock covers the accounts. */
    record Call(Declaration declaration, int key, List<Integer> accounts, List<Step> body) implements Step {}

    /** Holds a lease from {@code run} if it is bound, and otherwise from {@code acquire}. */
    record Lease(boolean isBound, int account, List<Step> body) implements Step {}

    /** Starts methods that return a future, and waits for all of them. */
    record Futures(List<Call> calls) implements Step {}

    /** Waits for a locked {@code Mono}. */
    record Mono(int account) implements Step {}

    record Catch(Step step) implements Step {}

    /**
     * Reads a balance, and writes it plus one.
     *
     * @param losesLease whether the lease is taken away after the read, so that a rival makes a deposit too
     */
    record Deposit(int account, boolean losesLease) implements Step {}

    /** Waits until all callers have come this far. */
    record Meet() implements Step {}

    /** @param isOnce whether a retry gets past it */
    record Throw(boolean isOnce) implements Step {}
}
