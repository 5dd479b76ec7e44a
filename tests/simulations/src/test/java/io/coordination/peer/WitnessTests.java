package io.coordination.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.peer.PeerMessage.Ask;
import io.coordination.peer.PeerMessage.Free;
import io.coordination.peer.PeerMessage.Grant;
import io.coordination.peer.PeerMessage.Read;
import io.coordination.peer.PeerMessage.Stale;
import io.coordination.peer.PeerMessage.State;
import io.coordination.peer.PeerMessage.Wanted;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * Witnesses: scripted scenarios that the randomized simulations (walks) reach too rarely. Each scenario violates an
 * invariant if one rule of the protocol is weakened, and violates none with the unmodified rules. The voters are a to
 * e, and the workers are p and q. Each test is named after the failure that its rule prevents. A voter's floor is the
 * lower bound for the fencing token bases that it grants.
 */
class WitnessTests {

    private static final PeerWalkSetting WAITING = PeerWalkSetting.WAITING;
    private static final PeerWalkSetting READING = PeerWalkSetting.READING.withLeaseTicks(30);
    private static final PeerWalkSetting FRESH = PeerWalkSetting.FRESH.withLeaseTicks(30);

    private static final PeerWalkSetting CHANGING = READING.with(PeerWalkSetting.Feature.ROLLOUTS);
    private static final PeerWalkSetting SKEWED_CLOCKS = WAITING.withLeaseTicks(3)
            .with(PeerWalkSetting.Feature.DATA_DIRECTORIES)
            .withExcessSkewTicks(20);

    // ---- voters

    @Test
    void duplicateYieldRevokesCountedGrant() {
        assertTwoHoldersWithout("V4 a yield matches the owner only", WAITING.withLeaseTicks(30), peers -> {
            peers.recoverAllVoters();
            peers.acquire("q");
            peers.advance(1);
            peers.acquire("p");
            peers.exchange("p", "b");
            peers.deliver("q", "b", Ask.class);
            peers.deliver("b", "p", Wanted.class);
            peers.deliverAndKeep("p", "b", Ask.class);
            peers.release("q");
            peers.deliver("q", "b", Free.class);
            peers.deliver("b", "p", Stale.class);
            peers.deliverNewest("p", "b");
            peers.deliver("b", "p", Grant.class);
            peers.exchange("p", "a");
            peers.lose("q", "c");
            peers.acquire("q");
            peers.exchange("q", "c");
            peers.exchange("q", "b");
            peers.deliver("p", "b", Ask.class);
            peers.advance(3);
            peers.tick("b");
            peers.exchange("q", "b");
            peers.exchange("q", "c");
        });
    }

    @Test
    void oldAskLetsStaleYieldRevokeCountedGrant() {
        assertTwoHoldersWithout("V4 an older ASK lowers the echo", WAITING.withLeaseTicks(30), peers -> {
            peers.recoverAllVoters();
            peers.acquire("q");
            peers.advance(1);
            peers.acquire("p");
            peers.deliverAndKeep("p", "b", Ask.class);
            peers.deliver("b", "p", Grant.class);
            peers.deliver("q", "b", Ask.class);
            peers.deliver("b", "p", Wanted.class);
            peers.advance(3);
            peers.tick("p");
            peers.deliverNewest("p", "b");
            peers.deliver("b", "p", Grant.class);
            peers.exchange("p", "a");
            peers.deliver("p", "b", Ask.class);
            peers.deliver("p", "b", Ask.class);
            peers.exchange("q", "b");
            peers.exchange("q", "c");
            peers.exchange("q", "b");
            peers.exchange("q", "c");
        });
    }

    @Test
    void lateGrantFromBeforeYieldIsCounted() {
        assertTwoHoldersWithout("R3 grants from before its yield count", WAITING.withLeaseTicks(30), peers -> {
            peers.recoverAllVoters();
            peers.acquire("q");
            peers.advance(1);
            peers.acquire("p");
            peers.deliver("p", "b", Ask.class);
            peers.deliver("q", "b", Ask.class);
            peers.deliver("b", "p", Wanted.class);
            peers.deliver("p", "b", Ask.class);
            peers.exchange("q", "b");
            peers.exchange("q", "c");
            peers.exchange("q", "b");
            peers.exchange("q", "c");
            peers.deliver("b", "p", Grant.class);
            peers.exchange("p", "a");
        });
    }

    @Test
    void overlongLeaseOutlivesQuarantine() {
        assertTwoHoldersWithout("V11 any length is granted", WAITING, peers -> {
            peers.recoverAllVoters();
            peers.acquire("p", 6);
            peers.exchange("p", "a");
            peers.exchange("p", "b");
            restartByWaiting(peers, "a");
            peers.acquire("q");
            peers.exchange("q", "a");
            peers.exchange("q", "c");
        });
    }

    @Test
    void floorIsLostWithItsRecord() {
        assertTokenDecreasesWithout(
                "V12 floors are forgotten with their records", WAITING.withClockTicks(20), peers -> {
                    peers.setClockAhead("p", 20);
                    peers.recoverAllVoters();
                    peers.acquire("p");
                    peers.exchange("p", "a");
                    peers.exchange("p", "b");
                    peers.release("p");
                    peers.exchange("p", "a");
                    peers.exchange("p", "b");
                    for (int i = 0; i < 3; i++) {
                        peers.advance(5);
                        peers.tick("a");
                        peers.tick("b");
                    }
                    peers.loseAll();
                    peers.acquire("q");
                    peers.exchange("q", "a");
                    peers.exchange("q", "b");
                });
    }

    @Test
    void askOvertakingItsFreeJumpsTheQueue() {
        assertServedWithout("V6 an owner keeps what it gave back", WAITING.withLeaseTicks(30), "p", peers -> {
            heldWhileQWaits(peers);
            peers.release("p");
            peers.acquire("p");
            for (String voter : new String[] {"a", "b"}) {
                peers.deliverNewest("p", voter);
                peers.deliver(voter, "p", Grant.class);
            }
        });
    }

    @Test
    void namedSuccessorPrecedesEarlierWaiter() {
        assertServedWithout("V10 a named successor is passed over", WAITING.withLeaseTicks(30), "q", peers -> {
            heldWhileQWaits(peers);
            requestFrom(peers, "c", "a", "b", "c");
            peers.release("p", "c");
            for (String voter : new String[] {"a", "b", "c"}) {
                peers.exchange("p", voter);
                peers.exchange("q", voter);
                peers.exchange("c", voter);
            }
        });
    }

    @Test
    void grantedBaseIsUnknownAfterRestart() {
        assertTokenDecreasesWithout("V13 bases above what is stored are granted", SKEWED_CLOCKS, peers -> {
            peers.setClockAhead("p", 20);
            peers.recoverAllVoters();
            peers.acquire("p");
            peers.deliver("p", "a", Ask.class);
            peers.deliver("p", "b", Ask.class);
            peers.deliver("a", "p", Grant.class);
            peers.deliver("b", "p", Grant.class);
            peers.release("p");
            peers.exchange("p", "a");
            restartByWaiting(peers, "a");
            peers.loseAll();
            peers.acquire("q");
            for (String voter : new String[] {"a", "c"}) {
                peers.deliver("q", voter, Ask.class);
                peers.exchange("q", voter);
            }
        });
    }

    // ---- requesters

    @Test
    void grantsWithDifferentBasesAreCountedTogether() {
        assertTokenDecreasesWithout("R1 bases are mixed", WAITING.withLeaseTicks(30), peers -> {
            peers.recoverAllVoters();
            // Raise the floor of voter a above the first fencing token base that p will use.
            peers.setClockAhead("q", 2);
            peers.acquire("q");
            peers.exchange("q", "a");
            peers.release("q");
            peers.exchange("q", "a");
            peers.loseAll();
            peers.acquire("p");
            peers.exchange("p", "b");
            peers.deliver("p", "a", Ask.class);
            peers.deliver("a", "p", Stale.class);
            peers.lose("p", "b");
            peers.exchange("p", "a");
            peers.release("p");
            peers.exchange("p", "a");
            peers.exchange("p", "b");
            peers.loseAll();
            peers.setClockAhead("q", 1);
            peers.restart("q");
            peers.acquire("q");
            peers.exchange("q", "b");
            peers.exchange("q", "c");
        });
    }

    // ---- restarts

    @Test
    void voterRecoversOneTickTooEarly() {
        assertTwoHoldersWithout("S5 a tick less of quarantine", WAITING, peers -> {
            peers.recoverAllVoters();
            peers.acquire("p");
            peers.exchange("p", "a");
            peers.exchange("p", "b");
            peers.restart("a");
            peers.advance(2);
            peers.tick("a");
            peers.acquire("q");
            peers.exchange("q", "a");
            peers.exchange("q", "c");
        });
    }

    @Test
    void floorAfterWaitingIsBelowEarlierGrant() {
        assertTokenDecreasesWithout("S7 the floor is not the wall clock", WAITING.withClockTicks(6), peers -> {
            peers.setClockAhead("p", 6);
            peers.recoverAllVoters();
            peers.acquire("p");
            peers.exchange("p", "a");
            peers.exchange("p", "b");
            peers.restart("a");
            peers.loseAll();
            peers.advance(5);
            // The fencing token base is chosen before the voter has recovered, and arrives afterwards.
            peers.acquire("q");
            peers.advance(2);
            peers.tick("a");
            peers.deliver("q", "a", Ask.class);
            peers.deliver("q", "c", Ask.class);
            peers.exchange("q", "a");
            peers.exchange("q", "c");
        });
    }

    @Test
    void quarantineIgnoresClockDifference() {
        assertTokenDecreasesWithout(
                "S7 less than the difference of clocks",
                WAITING.withLeaseTicks(2).withClockTicks(9),
                peers -> {
                    peers.setClockAhead("p", 9);
                    fastClockHolderThenSlowClockHolder(peers, 3);
                });
    }

    private static void fastClockHolderThenSlowClockHolder(PeerScript peers, int quarantine) {
        peers.recoverAllVoters();
        peers.acquire("p");
        peers.exchange("p", "a");
        peers.exchange("p", "b");
        peers.restart("a");
        peers.advance(quarantine);
        peers.tick("a");
        peers.loseAll();
        peers.acquire("q");
        peers.exchange("q", "a");
        peers.exchange("q", "c");
    }

    @Test
    void voterReadsFromTooFewOthers() {
        assertTwoHoldersWithout("S3 one answer less", READING, peers -> {
            heldByAAndB(peers);
            peers.restart("a");
            peers.exchange("a", "c");
            requestFrom(peers, "q", "a", "c");
        });
    }

    @Test
    void voterDiscardsLeasesItReads() {
        assertTwoHoldersWithout("S4 leases are not adopted", READING, peers -> {
            heldByAAndB(peers);
            peers.restart("a");
            peers.exchange("a", "b");
            peers.exchange("a", "c");
            requestFrom(peers, "q", "a", "c");
        });
    }

    @Test
    void voterDiscardsFloorsItReads() {
        assertTokenDecreasesWithout("S4 floors are not adopted", READING.withClockTicks(9), peers -> {
            peers.setClockAhead("p", 9);
            heldByAAndB(peers);
            peers.release("p");
            peers.exchange("p", "a");
            peers.exchange("p", "b");
            peers.restart("a");
            peers.exchange("a", "b");
            peers.exchange("a", "c");
            requestFrom(peers, "q", "a", "c");
        });
    }

    @Test
    void oneOfTwoConflictingOwnersIsAdopted() {
        assertTwoHoldersWithout("S4 one of two differing owners is adopted", READING, peers -> {
            peers.recoverAllVoters();
            peers.acquire("q");
            peers.exchange("q", "a");
            peers.exchange("q", "c");
            peers.acquire("p");
            peers.exchange("p", "b");
            peers.restart("a");
            peers.exchange("a", "b");
            peers.exchange("a", "c");
            peers.advance(3);
            peers.tick("p");
            peers.exchange("p", "a");
            peers.exchange("p", "b");
            peers.exchange("p", "a");
            peers.exchange("p", "b");
        });
    }

    @Test
    void grantOfRestartedVoterIsStillCounted() {
        Consumer<PeerScript> script = peers -> {
            peers.recoverAllVoters();
            peers.acquire("p");
            peers.deliver("p", "a", Ask.class);
            peers.restart("a");
            peers.exchange("a", "b");
            peers.exchange("a", "c");
            requestFrom(peers, "q", "a", "c");
            peers.deliver("a", "p", Grant.class);
            peers.exchange("p", "b");
        };
        assertTwoHoldersWithout("GRANT without the incarnations it knows", READING, script);
        assertTwoHoldersWithout("S2 the incarnation of the reader is not noted", READING, script);
    }

    @Test
    void twoRestartedVotersVouchForEachOther() {
        assertTwoHoldersWithout("S2 recovering voters answer like others", READING, peers -> {
            heldByAAndB(peers);
            peers.restart("a");
            peers.restart("b");
            peers.exchange("a", "b");
            peers.exchange("a", "c");
            requestFrom(peers, "q", "a", "c");
        });
    }

    @Test
    void responseOfReplacedProcessIsCounted() {
        assertTwoHoldersWithout("S3 answers are not checked against each other", READING.withVoters(5), peers -> {
            delayGrantOfBAndRestart(peers);
            peers.exchange("b", "a");
            peers.restart("a");
            peers.exchange("a", "c");
            peers.exchange("a", "d");
            peers.exchange("a", "e");
            peers.exchange("b", "d");
            peers.exchange("b", "e");
            deliverDelayedGrantOfB(peers);
        });
    }

    @Test
    void reportedIncarnationsAreNotAdopted() {
        assertTwoHoldersWithout("S4 incarnations are not adopted", READING.withVoters(5), peers -> {
            delayGrantOfBAndRestart(peers);
            peers.exchange("b", "a");
            peers.exchange("b", "d");
            peers.exchange("b", "e");
            peers.restart("a");
            peers.exchange("a", "c");
            peers.exchange("a", "d");
            peers.exchange("a", "e");
            deliverDelayedGrantOfB(peers);
        });
    }

    private static void delayGrantOfBAndRestart(PeerScript peers) {
        peers.recoverAllVoters();
        peers.acquire("p");
        peers.deliver("p", "b", Ask.class);
        peers.restart("b");
    }

    private static void deliverDelayedGrantOfB(PeerScript peers) {
        requestFrom(peers, "q", "b", "d", "e");
        peers.deliver("b", "p", Grant.class);
        peers.exchange("p", "a");
        peers.exchange("p", "c");
    }

    // ---- changes to the list of voters

    @Test
    void voterReadsFromNewListAndMissesEarlierGrant() {
        assertTwoHoldersWithout("C2 a changed list is read from", CHANGING, peers -> {
            heldUnderPreviousList(peers);
            peers.rollOut("c", "a", "b", "c", "d");
            peers.exchange("c", "a");
            peers.exchange("c", "d");
            requestFrom(peers, "q", "a", "c", "d");
        });
    }

    /** This requirement of a rollout is a setting, not a rule that could be weakened. */
    @Test
    void previousVotersAreRemovedTooSoon() {
        for (Recovery.Mode mode : List.of(Recovery.Mode.WAIT, Recovery.Mode.READ_OR_WAIT)) {
            PeerScript peers = new PeerScript(CHANGING);
            heldUnderPreviousList(peers);
            peers.rollOut("b", "a", "b", "c", "d");
            peers.rollOut("c", "a", "b", "c", "d");
            // All instances now have the new list, but b and c have not recovered yet.
            peers.restart("c", mode);
            peers.exchange("c", "a");
            peers.exchange("c", "d");
            requestFrom(peers, "q", "a", "c", "d");
            assertThat(peers.holders()).isEqualTo(mode == Recovery.Mode.WAIT ? List.of("p") : List.of("p", "q"));
        }
    }

    @Test
    void voterGrantsToRequesterWithDifferentList() {
        assertTwoHoldersWithout("I3 groups that differ talk to each other", CHANGING, peers -> {
            peers.recoverAllVoters();
            peers.rollOut("d", "a", "c", "d");
            peers.rollOut("q", "a", "c", "d");
            peers.advance(31);
            peers.tick("d");
            requestFrom(peers, "p", "a", "b");
            requestFrom(peers, "q", "c", "d");
        });
    }

    /** Lets p acquire the lease with the votes of b and c, while a, d and q have the new list of voters. */
    private static void heldUnderPreviousList(PeerScript peers) {
        peers.recoverAllVoters();
        for (String rolledOut : new String[] {"a", "d", "q"}) {
            peers.rollOut(rolledOut, "a", "b", "c", "d");
        }
        peers.advance(31);
        peers.tick("a");
        peers.tick("d");
        peers.loseAll();
        requestFrom(peers, "p", "b", "c");
        assertThat(peers.holders()).containsExactly("p");
    }

    // ---- cold starts

    @Test
    void workerHoldsLeaseThroughColdStart() {
        assertTwoHoldersWithout("S6 with workers that may hold", FRESH.withWorkers(2), peers -> {
            heldByAAndB(peers);
            coldStart(peers, "a", "b", "c");
            requestFrom(peers, "q", "a", "b");
        });
    }

    @Test
    void majorityAloneConfirmsColdStart() {
        assertTwoHoldersWithout("S6 a majority instead of all", FRESH, peers -> {
            peers.recoverAllVoters();
            requestFrom(peers, "a", "b", "c");
            coldStart(peers, "b", "c");
            requestFrom(peers, "b", "b", "c");
        });
    }

    @Test
    void voterFromEarlierColdStartConfirmsAnother() {
        assertTwoHoldersWithout("S6 the vector is not compared", FRESH, peers -> {
            coldStart(peers, "a", "b", "c");
            requestFrom(peers, "a", "b", "c");
            peers.restart("b");
            peers.restart("c");
            peers.advance(4);
            for (String first : new String[] {"b", "c"}) {
                peers.tick(first);
            }
            peers.exchange("b", "c");
            peers.exchange("a", "b");
            peers.exchange("a", "c");
            requestFrom(peers, "b", "b", "c");
        });
    }

    @Test
    void processHoldsLeaseWhileItsVoterRecovers() {
        assertTwoHoldersWithout("R10 a process asks while its own voter recovers", FRESH, peers -> {
            peers.loseAll();
            partialColdStart(peers, "b", "c", "a");
            requestFrom(peers, "a", "b", "c");
            peers.restart("b");
            peers.restart("c");
            peers.advance(4);
            peers.tick("a");
            peers.tick("b");
            peers.tick("c");
            peers.exchange("b", "c");
            peers.exchange("a", "b");
            peers.exchange("a", "c");
            requestFrom(peers, "b", "b", "c");
        });
    }

    @Test
    void coldStartIgnoresClockDifference() {
        assertTokenDecreasesWithout("S6 without the wait for clocks", FRESH, peers -> {
            peers.setClockAhead("a", 3);
            peers.recoverAllVoters();
            requestFrom(peers, "a", "a", "b", "c");
            coldStart(peers, 1, "a", "b", "c");
            requestFrom(peers, "b", "b", "c");
        });
    }

    // ---- helpers

    private static void heldByAAndB(PeerScript peers) {
        peers.recoverAllVoters();
        peers.acquire("p");
        peers.exchange("p", "a");
        peers.exchange("p", "b");
        assertThat(peers.holders()).containsExactly("p");
        peers.lose("p", "c");
    }

    /** Lets p acquire the lease with all votes, and then lets q wait for it. */
    private static void heldWhileQWaits(PeerScript peers) {
        peers.recoverAllVoters();
        requestFrom(peers, "p", "a", "b", "c");
        peers.advance(1);
        requestFrom(peers, "q", "a", "b", "c");
        peers.advance(1);
    }

    private static void requestFrom(PeerScript peers, String requester, String... voters) {
        peers.acquire(requester);
        for (int round = 0; round < 2; round++) {
            for (String voter : voters) {
                peers.exchange(requester, voter);
            }
        }
    }

    private static void restartByWaiting(PeerScript peers, String voter) {
        peers.restart(voter);
        peers.advance(4);
        peers.tick(voter);
    }

    private static void coldStart(PeerScript peers, String... voters) {
        coldStart(peers, 4, voters);
    }

    private static void coldStart(PeerScript peers, int ticks, String... voters) {
        for (String voter : voters) {
            peers.restart(voter);
        }
        peers.advance(ticks);
        for (String voter : voters) {
            peers.tick(voter);
        }
        for (String first : voters) {
            for (String second : voters) {
                peers.exchange(first, second);
            }
        }
    }

    /** Two voters recover, and their messages to the third are lost. */
    private static void partialColdStart(PeerScript peers, String first, String second, String third) {
        peers.advance(4);
        peers.tick(first);
        peers.tick(second);
        peers.exchange(first, second);
        for (String voter : new String[] {first, second}) {
            peers.deliver(voter, third, Read.class);
            peers.deliver(third, voter, State.class);
            peers.lose(third, voter);
            peers.lose(voter, third);
        }
    }

    private static void assertTwoHoldersWithout(String rule, PeerWalkSetting setting, Consumer<PeerScript> script) {
        assertViolatedOnlyWithout(
                rule, setting, script, peers -> peers.holders().size() > 1);
    }

    /** Asserts that the given instance is served if, and only if, the rule is removed. */
    private static void assertServedWithout(
            String rule, PeerWalkSetting setting, String served, Consumer<PeerScript> script) {
        assertViolatedOnlyWithout(
                rule, setting, script, peers -> peers.holders().equals(List.of(served)));
    }

    private static void assertTokenDecreasesWithout(String rule, PeerWalkSetting setting, Consumer<PeerScript> script) {
        assertViolatedOnlyWithout(rule, setting, script, PeerScript::hasTokenDecreased);
    }

    private static void assertViolatedOnlyWithout(
            String rule, PeerWalkSetting setting, Consumer<PeerScript> script, Function<PeerScript, Boolean> violated) {
        boolean isViolated = Mutations.named(rule).mutant().run(() -> {
            PeerScript without = new PeerScript(setting);
            script.accept(without);
            return violated.apply(without);
        });
        assertThat(isViolated).as("without %s", rule).isTrue();
        PeerScript shipped = new PeerScript(setting);
        try {
            script.accept(shipped);
        } catch (AssertionError scriptDiverged) {
            // With the rule in place, a message that the script expects is never sent, so the violation cannot occur.
            assertThat(scriptDiverged).hasMessageStartingWith("no ");
        }
        assertThat(violated.apply(shipped)).as("with %s", rule).isFalse();
    }
}
