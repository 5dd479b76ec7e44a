package io.coordination.spring.actuate;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coordination.channel.Member;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The other instances, in {@link CoordinationReport}.
 *
 * @param state {@code ready}; {@code recovering}: it does not vote yet; {@code superseded}: a newer process has its node id; absent if locks are in
 *     another store
 * @param refusals why voters refuse the requests of this instance, by node id
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PeerReport(
        String cluster,
        @Nullable String state,
        List<String> voters,
        List<MemberRow> members,
        Map<String, String> refusals) {

    /**
     * Another instance.
     *
     * @param process the last linked process; absent if there was none
     * @param address absent if it opens the link itself
     * @param clockDifference how far its clock is ahead, with an error of half a round trip
     * @param sameGroup whether it has the same voters and timing settings; absent while unknown
     * @param problem why it is not linked
     * @param way {@code direct} or {@code store}; absent while it is not linked
     * @param detour why the link goes through the store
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

        /** A row without {@code way} and {@code detour}. */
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
