package io.coordination.spring.actuate;

import io.coordination.channel.Channel;
import io.coordination.channel.Member;
import io.coordination.channel.MemberState;
import io.coordination.discovery.Discovery;
import io.coordination.peer.PeerGroup;
import io.coordination.peer.PeerLeaseStore;
import io.coordination.peer.PeerState;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reports the links to other instances and the vote. Safe for any thread; asks no other instance. */
public final class PeerStatus {

    private final String node;
    private final String cluster;
    private final List<String> voters;
    private final int quorum;
    private final @Nullable Discovery discovery;
    private final Channel channel;
    private final @Nullable PeerLeaseStore store;
    private final boolean keepsTokens;

    /** @param keepsTokens whether the highest token is on disk, and survives a restart */
    public PeerStatus(
            String node,
            String cluster,
            PeerGroup group,
            Channel channel,
            @Nullable PeerLeaseStore store,
            boolean keepsTokens) {
        this.node = node;
        this.cluster = cluster;
        this.voters = group.voters();
        this.quorum = group.quorum();
        this.discovery = null;
        this.channel = channel;
        this.store = store;
        this.keepsTokens = keepsTokens;
    }

    /** For instances that find each other in the store, and do not vote. */
    public PeerStatus(String node, String cluster, Discovery discovery) {
        this.node = node;
        this.cluster = cluster;
        this.voters = List.of();
        this.quorum = 0;
        this.discovery = discovery;
        this.channel = discovery.channel();
        this.store = null;
        this.keepsTokens = false;
    }

    /** Why this instance finds no others in the store; null if it does, or they are listed. */
    @Nullable
    String problem() {
        return discovery == null ? null : discovery.problem();
    }

    /** The registered copies that cannot be reached; empty if the instances are listed. */
    List<Member> unreachable() {
        return discovery == null ? List.of() : discovery.unreachable();
    }

    PeerReport report() {
        return new PeerReport(
                cluster,
                store == null ? null : Words.of(store.state()),
                voters,
                channel.members().stream().map(PeerReport.MemberRow::of).toList(),
                store == null ? Map.of() : store.refusals());
    }

    /** Whether a majority of the instances grants leases. */
    boolean arbitrates() {
        return store != null;
    }

    /** {@return ready if another store arbitrates} */
    public PeerState state() {
        return store == null ? PeerState.READY : store.state();
    }

    /** Includes this instance if it has a vote. */
    private int votersUp() {
        return voters.size() - silentVoters().size();
    }

    /** Voters without a link. */
    private List<String> silentVoters() {
        List<String> up = channel.members().stream()
                .filter(member -> member.state() == MemberState.UP && !Boolean.FALSE.equals(member.sameGroup()))
                .map(Member::node)
                .toList();
        return voters.stream()
                .filter(voter -> !voter.equals(node) && !up.contains(voter))
                .toList();
    }

    /** Why no majority can be asked, with the known reasons for missing links. */
    String withoutQuorum() {
        List<String> silent = silentVoters();
        String reasons = channel.members().stream()
                .filter(member -> silent.contains(member.node()) && member.problem() != null)
                .map(member -> " " + member.node() + ": " + member.problem())
                .collect(Collectors.joining());
        return "Locks are not obtained: " + quorum + " of " + voters.size() + " voters have to agree, and only "
                + votersUp() + " can be asked. Silent: " + String.join(", ", silent) + "." + reasons;
    }

    /** {@return whether there are links to a majority of the voters; true if another store arbitrates} */
    public boolean hasQuorum() {
        return store == null || votersUp() >= quorum;
    }

    String votersUpInWords() {
        return votersUp() + " of " + voters.size();
    }

    /** Why tokens still rise after a restart of all voters. */
    String tokensRiseBy() {
        return keepsTokens ? "data directory" : "wall clocks";
    }
}
