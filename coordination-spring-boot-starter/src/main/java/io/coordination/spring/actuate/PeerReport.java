package io.coordination.spring.actuate;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coordination.channel.Member;
import io.coordination.spring.internal.monitoring.ReportText;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The section of {@link CoordinationReport} on the other instances.
 *
 * @param state {@code ready}, {@code recovering} if this instance is not yet voting, or {@code superseded} if a newer
 *     process has taken its node id; absent if locks are kept in another store
 * @param refusals the reasons why voters refuse the requests of this instance, by node id
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PeerReport(
        String cluster,
        @Nullable String state,
        List<String> voters,
        List<MemberRow> members,
        Map<String, String> refusals) {

    /**
     * A remote instance.
     *
     * @param process the most recently linked process; absent if there was none
     * @param address absent if the remote instance opens the link
     * @param clockDifference how far the remote clock is ahead, accurate to half a round trip
     * @param sameGroup whether the remote instance has the same voters and timing settings; absent while unknown
     * @param problem the reason why the instance is not linked
     * @param way the route of the link, {@code direct} or {@code store}; absent while the instance is not linked
     * @param detour the reason why the link is routed through the store
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record MemberRow(
            String node,
            @Nullable String process,
            String state,
            @Nullable URI address,
            @IsoText @Nullable Duration roundTrip,
            @IsoText @Nullable Duration clockDifference,
            @Nullable Boolean sameGroup,
            @Nullable String problem,
            @Nullable String way,
            @Nullable String detour) {

        /** Creates a row without {@code way} and {@code detour}. */
        public MemberRow(
                String node,
                @Nullable String process,
                String state,
                @Nullable URI address,
                @Nullable Duration roundTrip,
                @Nullable Duration clockDifference,
                @Nullable Boolean sameGroup,
                @Nullable String problem) {
            this(node, process, state, address, roundTrip, clockDifference, sameGroup, problem, null, null);
        }

        static MemberRow of(Member member) {
            String way = member.detour() == null ? "direct" : "store";
            return new MemberRow(
                    member.node(),
                    member.process() == null ? null : member.process().toString(),
                    ReportText.of(member.state()),
                    member.address(),
                    member.roundTrip(),
                    member.clockDifference(),
                    member.sameGroup(),
                    member.problem(),
                    member.linked() == null ? null : way,
                    member.detour());
        }
    }
}
