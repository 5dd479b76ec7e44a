package io.coordination.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.ProcessId;
import io.coordination.channel.Member;
import io.coordination.channel.MemberState;
import io.coordination.discovery.Registry.Entry;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnreachableInstancesTests {

    private static final ProcessId FIRST = new ProcessId("other", 1);
    private static final ProcessId RESTARTED = new ProcessId("other", 2);
    private static final List<Member> LINKED = member(MemberState.UP);
    private static final List<Member> UNLINKED = member(MemberState.GONE);

    private final UnreachableInstances instances = new UnreachableInstances();

    @Test
    void instanceIsUnreachableAfterFiveIntervalsUntilLinked() {
        renew(5, FIRST, UNLINKED, 2);
        assertThat(instances.filterUnreachable(UNLINKED)).isEmpty();

        renew(1, FIRST, UNLINKED, 2);
        assertThat(instances.filterUnreachable(UNLINKED)).isEqualTo(UNLINKED);
        assertThat(instances.filterUnreachable(LINKED)).isEmpty();

        renew(1, FIRST, LINKED, 2);
        renew(5, FIRST, UNLINKED, 2);
        assertThat(instances.filterUnreachable(UNLINKED)).isEmpty();
    }

    @Test
    void unregisteredInstanceIsForgotten() {
        renew(6, FIRST, UNLINKED, 2);

        instances.update(List.of(), UNLINKED, Duration.ofSeconds(2));

        assertThat(instances.filterUnreachable(UNLINKED)).isEmpty();
    }

    @Test
    void restartedInstanceGetsNewGracePeriod() {
        renew(4, FIRST, UNLINKED, 2);
        renew(5, RESTARTED, UNLINKED, 2);

        assertThat(instances.filterUnreachable(UNLINKED)).isEmpty();
    }

    @Test
    void unreachableInstanceStaysUnreachableAcrossRestart() {
        renew(6, FIRST, UNLINKED, 2);
        renew(1, RESTARTED, UNLINKED, 2);

        assertThat(instances.filterUnreachable(UNLINKED)).isEqualTo(UNLINKED);
    }

    @Test
    void killedInstanceInLargeClusterGetsLongerGracePeriod() {
        renew(1, FIRST, LINKED, 10);
        renew(16, FIRST, UNLINKED, 2);

        assertThat(instances.filterUnreachable(UNLINKED)).isEmpty();
    }

    private void renew(int times, ProcessId registered, List<Member> members, int intervalSeconds) {
        for (int i = 0; i < times; i++) {
            instances.update(
                    List.of(new Entry(registered, "details", 0, 0)), members, Duration.ofSeconds(intervalSeconds));
        }
    }

    private static List<Member> member(MemberState state) {
        return List.of(new Member("other", FIRST, state, null, null, null, null, null));
    }
}
