package io.coordination.peer;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The result of an {@link Explorer} run.
 *
 * @param rows the number of rows (sets of cluster states), including those that another row covered later
 * @param pairs the number of pairs of requester states, counted for each tick
 * @param kept the number of retained rows, which cover all others
 * @param states the number of states that the retained rows represent
 * @param moves the number of transitions between rows
 * @param grants the number of moves in which a requester acquired the lease
 * @param handOvers the number of those grants for which the other requester was the previous holder
 * @param losses the number of moves in which a requester lost the lease
 * @param holding the number of rows in which a requester holds the lease
 * @param ended the number of rows in which a requester's lease has expired
 * @param rejoined the number of states of a voter that has restarted and votes again
 * @param nodeStates the number of states of both requesters and one voter
 * @param seen for all rows, the tick, the holder with its fencing token base, and the highest fencing token base
 * @param complete whether all states were explored
 * @param path the events that led to the violation
 */
record ExplorationResult(
        long rows,
        long pairs,
        long kept,
        double states,
        long moves,
        long grants,
        long handOvers,
        long losses,
        long holding,
        long ended,
        long rejoined,
        long nodeStates,
        Set<List<Long>> seen,
        boolean complete,
        @Nullable String violation,
        List<String> path) {}
