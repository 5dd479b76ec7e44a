package io.coordination.peer;

import io.coordination.time.Moment;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The latest response of each voter to a {@link Claim}. */
final class Votes implements Iterable<Vote> {

    private final List<String> voters;
    private final List<Vote> votes;

    Votes(PeerGroup group) {
        this.voters = group.voters();
        this.votes = voters.stream().map(Vote::new).toList();
    }

    Vote forVoter(String voter) {
        return votes.get(voters.indexOf(voter));
    }

    int size() {
        return votes.size();
    }

    int count(Predicate<Vote> filter) {
        int count = 0;
        for (Vote vote : votes) {
            if (filter.test(vote)) {
                count++;
            }
        }
        return count;
    }

    /** Returns the stamps of the matching grants, newest first. */
    List<Moment> grantStamps(Predicate<Vote> filter) {
        List<Moment> newestFirst = new ArrayList<>(votes.size());
        for (Vote vote : votes) {
            Moment echo = vote.grantedFrom;
            if (echo != null && filter.test(vote)) {
                int index = newestFirst.size();
                while (index > 0 && newestFirst.get(index - 1).nanos() < echo.nanos()) {
                    index--;
                }
                newestFirst.add(index, echo);
            }
        }
        return newestFirst;
    }

    Stream<Vote> stream() {
        return votes.stream();
    }

    @Override
    public Iterator<Vote> iterator() {
        return votes.iterator();
    }
}
