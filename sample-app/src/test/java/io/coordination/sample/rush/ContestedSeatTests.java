package io.coordination.sample.rush;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.sample.show.Seat;
import io.coordination.sample.show.SeatStatus;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ContestedSeatTests {

    @Test
    void eachSeatGetsDistinctBuyers() {
        List<ContestedSeat> contested = ContestedSeat.of(seats(10), 64);

        assertThat(contested)
                .hasSize(10)
                .allSatisfy(seat -> assertThat(seat.buyers()).hasSize(32).doesNotHaveDuplicates());
    }

    @Test
    void everyBuyerGetsAssignedToASeat() {
        Set<String> assigned = new HashSet<>();
        ContestedSeat.of(seats(500), 500).forEach(seat -> assigned.addAll(seat.buyers()));

        assertThat(assigned).hasSize(500);
    }

    @Test
    void allBuyersCompeteForEachSeatIfThereAreFew() {
        assertThat(ContestedSeat.of(seats(3), 2))
                .allSatisfy(seat -> assertThat(seat.buyers()).containsExactly("buyer 1", "buyer 2"));
    }

    private static List<Seat> seats(int count) {
        return IntStream.range(0, count)
                .mapToObj(id -> new Seat(id, "A", id, SeatStatus.FREE, 0))
                .toList();
    }
}
