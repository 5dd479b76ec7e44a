package io.coordination.spring.actuate;

import io.coordination.Internal;
import io.coordination.channel.Channel;
import io.coordination.channel.Member;
import io.coordination.channel.MemberState;
import io.coordination.discovery.Discovery;
import io.coordination.peer.PeerGroup;
import io.coordination.peer.PeerLeaseStore;
import io.coordination.peer.PeerState;
import io.coordination.spring.internal.link.TooOldInstances;
import io.coordination.spring.internal.monitoring.ReportText;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reports the links to other instances and the voting state. It is thread-safe and sends no requests. */
public final class PeerStatus {

    private final String node;
    private final String cluster;
    private final List<String> voters;
    private final int quorum;
    private final @Nullable Discovery discovery;
    private final Channel channel;
    private final @Nullable PeerLeaseStore store;
    private final boolean persistsTokens;

    /**
     * @param persistsTokens whether the highest token is stored on disk and therefore survives a restart
     * @hidden
     */
    @Internal
    public PeerStatus(
            String node,
            String cluster,
            PeerGroup group,
            Channel channel,
            @Nullable PeerLeaseStore store,
            boolean persistsTokens) {
        this.node = node;
        this.cluster = cluster;
        this.voters = group.voters();
        this.quorum = group.quorum();
        this.discovery = null;
        this.channel = channel;
        this.store = store;
        this.persistsTokens = persistsTokens;
    }

    /**
     * Creates the status for instances that discover each other through the store and do not vote.
     *
     * @hidden
     */
    @Internal
    public PeerStatus(String node, String cluster, Discovery discovery) {
        this.node = node;
        this.cluster = cluster;
        this.voters = List.of();
        this.quorum = 0;
        this.discovery = discovery;
        this.channel = discovery.channel();
        this.store = null;
        this.persistsTokens = false;
    }

    /** Returns the reason why discovery through the store is failing, or null if it works or a member list is used. */
    @Nullable
    String problem() {
        return discovery == null ? null : discovery.problem();
    }

    /** Returns the registered instances that cannot be reached, or an empty list if a member list is used. */
    List<Member> unreachable() {
        return discovery == null ? List.of() : discovery.unreachable();
    }

    List<String> tooOld() {
        return TooOldInstances.of(channel);
    }

    PeerReport report() {
        return new PeerReport(
                cluster,
                store == null ? null : ReportText.of(store.state()),
                voters,
                channel.members().stream().map(PeerReport.MemberRow::of).toList(),
                store == null ? Map.of() : store.refusals());
    }

    /** Returns whether locks are granted by a majority of the voters. */
    boolean isLockStore() {
        return store != null;
    }

    /** {@return the voting state of this instance; always {@code READY} if locks are kept in another store} */
    public PeerState state() {
        return store == null ? PeerState.READY : store.state();
    }

    /** Returns the number of reachable voters, including this instance if it is a voter. */
    private int votersUp() {
        return voters.size() - unreachableVoters().size();
    }

    /** Returns the voters that have no working link, or whose group settings differ. */
    private List<String> unreachableVoters() {
        List<String> reachable = channel.members().stream()
                .filter(member -> member.state() == MemberState.UP && !Boolean.FALSE.equals(member.sameGroup()))
                .map(Member::node)
                .toList();
        return voters.stream()
                .filter(voter -> !voter.equals(node) && !reachable.contains(voter))
                .toList();
    }

    /** Returns a message that names the unreachable voters and any known reasons. */
    String describeMissingQuorum() {
        List<String> missing = unreachableVoters();
        String reasons = channel.members().stream()
                .filter(member -> missing.contains(member.node()) && member.problem() != null)
                .map(member -> " " + member.node() + ": " + member.problem())
                .collect(Collectors.joining());
        return node + " cannot acquire locks: " + quorum + " of " + voters.size()
                + " voters must agree, but it reaches only " + votersUp() + ". Unreachable: "
                + String.join(", ", missing) + "." + reasons;
    }

    /** {@return whether there are links to a majority of the voters; always true if locks are kept in another store} */
    public boolean hasQuorum() {
        return store == null || votersUp() >= quorum;
    }

    String describeVotersUp() {
        return votersUp() + " of " + voters.size();
    }

    /** Names the mechanism that keeps tokens increasing after all voters have restarted. */
    String describeTokenSource() {
        return persistsTokens ? "data directory" : "wall clocks";
    }
}
