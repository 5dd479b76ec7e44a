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

    private static final ProcessId ORIGINAL = new ProcessId("other", 1);
    private static final ProcessId RESTARTED = new ProcessId("other", 2);
    private static final List<Member> LINKED = membersInState(MemberState.UP);
    private static final List<Member> UNLINKED = membersInState(MemberState.GONE);

    private final UnreachableInstances instances = new UnreachableInstances();

    @Test
    void instanceIsUnreachableAfterFiveIntervalsUntilLinked() {
        updateRepeatedly(5, ORIGINAL, UNLINKED, 2);
        assertThat(instances.filterUnreachable(UNLINKED)).isEmpty();

        updateRepeatedly(1, ORIGINAL, UNLINKED, 2);
        assertThat(instances.filterUnreachable(UNLINKED)).isEqualTo(UNLINKED);
        assertThat(instances.filterUnreachable(LINKED)).isEmpty();

        updateRepeatedly(1, ORIGINAL, LINKED, 2);
        updateRepeatedly(5, ORIGINAL, UNLINKED, 2);
        assertThat(instances.filterUnreachable(UNLINKED)).isEmpty();
    }

    @Test
    void unregisteredInstanceIsForgotten() {
        updateRepeatedly(6, ORIGINAL, UNLINKED, 2);

        instances.update(List.of(), UNLINKED, Duration.ofSeconds(2));

        assertThat(instances.filterUnreachable(UNLINKED)).isEmpty();
    }

    @Test
    void restartedInstanceGetsNewGracePeriod() {
        updateRepeatedly(4, ORIGINAL, UNLINKED, 2);
        updateRepeatedly(5, RESTARTED, UNLINKED, 2);

        assertThat(instances.filterUnreachable(UNLINKED)).isEmpty();
    }

    @Test
    void unreachableInstanceStaysUnreachableAcrossRestart() {
        updateRepeatedly(6, ORIGINAL, UNLINKED, 2);
        updateRepeatedly(1, RESTARTED, UNLINKED, 2);

        assertThat(instances.filterUnreachable(UNLINKED)).isEqualTo(UNLINKED);
    }

    @Test
    void killedInstanceInLargeClusterGetsLongerGracePeriod() {
        updateRepeatedly(1, ORIGINAL, LINKED, 10);
        updateRepeatedly(16, ORIGINAL, UNLINKED, 2);

        assertThat(instances.filterUnreachable(UNLINKED)).isEmpty();
    }

    private void updateRepeatedly(int times, ProcessId registered, List<Member> members, int intervalSeconds) {
        for (int i = 0; i < times; i++) {
            instances.update(
                    List.of(new Entry(registered, "details", 0, 0)), members, Duration.ofSeconds(intervalSeconds));
        }
    }

    private static List<Member> membersInState(MemberState state) {
        return List.of(new Member("other", ORIGINAL, state, null, null, null, null, null));
    }
}
