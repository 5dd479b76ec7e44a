package io.coordination.sample.rush;

import io.coordination.sample.show.Seat;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** A seat, and the buyers who request it concurrently. */
record ContestedSeat(Seat seat, List<String> buyers) {

    /**
     * Enough buyers to cause a race condition, but few enough that a rush (the load test) with 500 seats ends quickly.
     */
    private static final int MAX_BUYERS_PER_SEAT = 32;

    /** Assigns the same number of buyers to each seat, and about the same number of seats to each buyer. */
    static List<ContestedSeat> of(List<Seat> seats, int buyerCount) {
        int buyersPerSeat = Math.min(MAX_BUYERS_PER_SEAT, buyerCount);
        List<ContestedSeat> contested = new ArrayList<>();
        for (int i = 0; i < seats.size(); i++) {
            int first = i * buyersPerSeat;
            contested.add(new ContestedSeat(
                    seats.get(i),
                    IntStream.range(first, first + buyersPerSeat)
                            .mapToObj(buyer -> "buyer " + (buyer % buyerCount + 1))
                            .toList()));
        }
        return contested;
    }
}
