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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Witnesses: scripted scenarios that the randomized simulations (walks) reach too rarely. Each scenario violates an
 * invariant if one rule of the protocol is weakened, and violates none with the unmodified rules. The voters are a to
 * e, and the workers are p and q. Each test is named after the failure that its rule prevents. A voter's floor is the
 * lower bound for the fencing token bases that it grants.
 */
@Tag("mutations")
class WitnessTests {

    private static final PeerWalkSetting RECOVERY_BY_WAITING = PeerWalkSetting.WAITING;
    private static final PeerWalkSetting RECOVERY_BY_READING = PeerWalkSetting.READING.withLeaseTicks(30);
    private static final PeerWalkSetting COLD_START = PeerWalkSetting.FRESH.withLeaseTicks(30);

    private static final PeerWalkSetting VOTER_LIST_ROLLOUT =
            RECOVERY_BY_READING.with(PeerWalkSetting.Feature.ROLLOUTS);
    private static final PeerWalkSetting SKEWED_CLOCKS = RECOVERY_BY_WAITING
            .withLeaseTicks(3)
            .with(PeerWalkSetting.Feature.DATA_DIRECTORIES)
            .withExcessSkewTicks(20);

    // ---- voters

    @Test
    void duplicateYieldRevokesCountedGrant() {
        assertTwoHoldersWithout("V4 a yield matches the owner only", RECOVERY_BY_WAITING.withLeaseTicks(30), peers -> {
            peers.recoverAllVoters();
            peers.acquire("q");
            peers.advance(1);
            peers.acquire("p");
            peers.exchangeMessages("p", "b");
            peers.deliver("q", "b", Ask.class);
            peers.deliver("b", "p", Wanted.class);
            peers.deliverAndKeepDuplicate("p", "b", Ask.class);
            peers.release("q");
            peers.deliver("q", "b", Free.class);
            peers.deliver("b", "p", Stale.class);
            peers.deliverNewest("p", "b");
            peers.deliver("b", "p", Grant.class);
            peers.exchangeMessages("p", "a");
            peers.dropMessages("q", "c");
            peers.acquire("q");
            peers.exchangeMessages("q", "c");
            peers.exchangeMessages("q", "b");
            peers.deliver("p", "b", Ask.class);
            peers.advance(3);
            peers.tick("b");
            peers.exchangeMessages("q", "b");
            peers.exchangeMessages("q", "c");
        });
    }

    @Test
    void oldRequestLetsStaleYieldRevokeCountedGrant() {
        assertTwoHoldersWithout("V4 an older ASK lowers the echo", RECOVERY_BY_WAITING.withLeaseTicks(30), peers -> {
            peers.recoverAllVoters();
            peers.acquire("q");
            peers.advance(1);
            peers.acquire("p");
            peers.deliverAndKeepDuplicate("p", "b", Ask.class);
            peers.deliver("b", "p", Grant.class);
            peers.deliver("q", "b", Ask.class);
            peers.deliver("b", "p", Wanted.class);
            peers.advance(3);
            peers.tick("p");
            peers.deliverNewest("p", "b");
            peers.deliver("b", "p", Grant.class);
            peers.exchangeMessages("p", "a");
            peers.deliver("p", "b", Ask.class);
            peers.deliver("p", "b", Ask.class);
            peers.exchangeMessages("q", "b");
            peers.exchangeMessages("q", "c");
            peers.exchangeMessages("q", "b");
            peers.exchangeMessages("q", "c");
        });
    }

    @Test
    void lateGrantFromBeforeYieldIsCounted() {
        assertTwoHoldersWithout(
                "R3 grants from before its yield count", RECOVERY_BY_WAITING.withLeaseTicks(30), peers -> {
                    peers.recoverAllVoters();
                    peers.acquire("q");
                    peers.advance(1);
                    peers.acquire("p");
                    peers.deliver("p", "b", Ask.class);
                    peers.deliver("q", "b", Ask.class);
                    peers.deliver("b", "p", Wanted.class);
                    peers.deliver("p", "b", Ask.class);
                    peers.exchangeMessages("q", "b");
                    peers.exchangeMessages("q", "c");
                    peers.exchangeMessages("q", "b");
                    peers.exchangeMessages("q", "c");
                    peers.deliver("b", "p", Grant.class);
                    peers.exchangeMessages("p", "a");
                });
    }

    @Test
    void overlongLeaseOutlivesQuarantine() {
        assertTwoHoldersWithout("V11 any length is granted", RECOVERY_BY_WAITING, peers -> {
            peers.recoverAllVoters();
            peers.acquire("p", 6);
            peers.exchangeMessages("p", "a");
            peers.exchangeMessages("p", "b");
            restartByWaiting(peers, "a");
            peers.acquire("q");
            peers.exchangeMessages("q", "a");
            peers.exchangeMessages("q", "c");
        });
    }

    @Test
    void floorIsLostWithItsRecord() {
        assertTokenDecreasesWithout(
                "V12 floors are forgotten with their records", RECOVERY_BY_WAITING.withClockTicks(20), peers -> {
                    peers.setClockAhead("p", 20);
                    peers.recoverAllVoters();
                    peers.acquire("p");
                    peers.exchangeMessages("p", "a");
                    peers.exchangeMessages("p", "b");
                    peers.release("p");
                    peers.exchangeMessages("p", "a");
                    peers.exchangeMessages("p", "b");
                    for (int i = 0; i < 3; i++) {
                        peers.advance(5);
                        peers.tick("a");
                        peers.tick("b");
                    }
                    peers.dropAllMessages();
                    peers.acquire("q");
                    peers.exchangeMessages("q", "a");
                    peers.exchangeMessages("q", "b");
                });
    }

    @Test
    void requestThatOvertakesItsReleaseSkipsQueue() {
        assertServedWithout(
                "V6 an owner keeps what it gave back", RECOVERY_BY_WAITING.withLeaseTicks(30), "p", peers -> {
                    acquireWhileQWaits(peers);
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
        assertServedWithout(
                "V10 a named successor is passed over", RECOVERY_BY_WAITING.withLeaseTicks(30), "q", peers -> {
                    acquireWhileQWaits(peers);
                    requestFrom(peers, "c", "a", "b", "c");
                    peers.release("p", "c");
                    for (String voter : new String[] {"a", "b", "c"}) {
                        peers.exchangeMessages("p", voter);
                        peers.exchangeMessages("q", voter);
                        peers.exchangeMessages("c", voter);
                    }
                });
    }

    @Test
    void grantedTokenBaseIsUnknownAfterRestart() {
        assertTokenDecreasesWithout("V13 bases above what is stored are granted", SKEWED_CLOCKS, peers -> {
            peers.setClockAhead("p", 20);
            peers.recoverAllVoters();
            peers.acquire("p");
            peers.deliver("p", "a", Ask.class);
            peers.deliver("p", "b", Ask.class);
            peers.deliver("a", "p", Grant.class);
            peers.deliver("b", "p", Grant.class);
            peers.release("p");
            peers.exchangeMessages("p", "a");
            restartByWaiting(peers, "a");
            peers.dropAllMessages();
            peers.acquire("q");
            for (String voter : new String[] {"a", "c"}) {
                peers.deliver("q", voter, Ask.class);
                peers.exchangeMessages("q", voter);
            }
        });
    }

    // ---- requesters

    @Test
    void grantsWithDifferentTokenBasesAreCountedTogether() {
        assertTokenDecreasesWithout("R1 bases are mixed", RECOVERY_BY_WAITING.withLeaseTicks(30), peers -> {
            peers.recoverAllVoters();
            // Raise the floor of voter a above the first fencing token base that p will use.
            peers.setClockAhead("q", 2);
            peers.acquire("q");
            peers.exchangeMessages("q", "a");
            peers.release("q");
            peers.exchangeMessages("q", "a");
            peers.dropAllMessages();
            peers.acquire("p");
            peers.exchangeMessages("p", "b");
            peers.deliver("p", "a", Ask.class);
            peers.deliver("a", "p", Stale.class);
            peers.dropMessages("p", "b");
            peers.exchangeMessages("p", "a");
            peers.release("p");
            peers.exchangeMessages("p", "a");
            peers.exchangeMessages("p", "b");
            peers.dropAllMessages();
            peers.setClockAhead("q", 1);
            peers.restart("q");
            peers.acquire("q");
            peers.exchangeMessages("q", "b");
            peers.exchangeMessages("q", "c");
        });
    }

    // ---- restarts

    @Test
    void voterRecoversOneTickTooEarly() {
        assertTwoHoldersWithout("S5 a tick less of quarantine", RECOVERY_BY_WAITING, peers -> {
            peers.recoverAllVoters();
            peers.acquire("p");
            peers.exchangeMessages("p", "a");
            peers.exchangeMessages("p", "b");
            peers.restart("a");
            peers.advance(2);
            peers.tick("a");
            peers.acquire("q");
            peers.exchangeMessages("q", "a");
            peers.exchangeMessages("q", "c");
        });
    }

    @Test
    void floorAfterWaitingIsBelowEarlierGrant() {
        assertTokenDecreasesWithout(
                "S7 the floor is not the wall clock", RECOVERY_BY_WAITING.withClockTicks(6), peers -> {
                    peers.setClockAhead("p", 6);
                    peers.recoverAllVoters();
                    peers.acquire("p");
                    peers.exchangeMessages("p", "a");
                    peers.exchangeMessages("p", "b");
                    peers.restart("a");
                    peers.dropAllMessages();
                    peers.advance(5);
                    // The fencing token base is chosen before the voter has recovered, and arrives afterwards.
                    peers.acquire("q");
                    peers.advance(2);
                    peers.tick("a");
                    peers.deliver("q", "a", Ask.class);
                    peers.deliver("q", "c", Ask.class);
                    peers.exchangeMessages("q", "a");
                    peers.exchangeMessages("q", "c");
                });
    }

    @Test
    void quarantineIgnoresClockDifference() {
        assertTokenDecreasesWithout(
                "S7 less than the difference of clocks",
                RECOVERY_BY_WAITING.withLeaseTicks(2).withClockTicks(9),
                peers -> {
                    peers.setClockAhead("p", 9);
                    acquireWithFastThenSlowClock(peers, 3);
                });
    }

    private static void acquireWithFastThenSlowClock(PeerScript peers, int quarantine) {
        peers.recoverAllVoters();
        peers.acquire("p");
        peers.exchangeMessages("p", "a");
        peers.exchangeMessages("p", "b");
        peers.restart("a");
        peers.advance(quarantine);
        peers.tick("a");
        peers.dropAllMessages();
        peers.acquire("q");
        peers.exchangeMessages("q", "a");
        peers.exchangeMessages("q", "c");
    }

    @Test
    void voterRecoversFromTooFewResponses() {
        assertTwoHoldersWithout("S3 one answer less", RECOVERY_BY_READING, peers -> {
            acquireWithVotesOfAAndB(peers);
            peers.restart("a");
            peers.exchangeMessages("a", "c");
            requestFrom(peers, "q", "a", "c");
        });
    }

    @Test
    void recoveringVoterIgnoresReportedLeases() {
        assertTwoHoldersWithout("S4 leases are not adopted", RECOVERY_BY_READING, peers -> {
            acquireWithVotesOfAAndB(peers);
            peers.restart("a");
            peers.exchangeMessages("a", "b");
            peers.exchangeMessages("a", "c");
            requestFrom(peers, "q", "a", "c");
        });
    }

    @Test
    void recoveringVoterIgnoresReportedFloors() {
        assertTokenDecreasesWithout("S4 floors are not adopted", RECOVERY_BY_READING.withClockTicks(9), peers -> {
            peers.setClockAhead("p", 9);
            acquireWithVotesOfAAndB(peers);
            peers.release("p");
            peers.exchangeMessages("p", "a");
            peers.exchangeMessages("p", "b");
            peers.restart("a");
            peers.exchangeMessages("a", "b");
            peers.exchangeMessages("a", "c");
            requestFrom(peers, "q", "a", "c");
        });
    }

    @Test
    void oneOfTwoConflictingOwnersIsAdopted() {
        assertTwoHoldersWithout("S4 one of two differing owners is adopted", RECOVERY_BY_READING, peers -> {
            peers.recoverAllVoters();
            peers.acquire("q");
            peers.exchangeMessages("q", "a");
            peers.exchangeMessages("q", "c");
            peers.acquire("p");
            peers.exchangeMessages("p", "b");
            peers.restart("a");
            peers.exchangeMessages("a", "b");
            peers.exchangeMessages("a", "c");
            peers.advance(3);
            peers.tick("p");
            peers.exchangeMessages("p", "a");
            peers.exchangeMessages("p", "b");
            peers.exchangeMessages("p", "a");
            peers.exchangeMessages("p", "b");
        });
    }

    @Test
    void grantOfRestartedVoterIsStillCounted() {
        Consumer<PeerScript> script = peers -> {
            peers.recoverAllVoters();
            peers.acquire("p");
            peers.deliver("p", "a", Ask.class);
            peers.restart("a");
            peers.exchangeMessages("a", "b");
            peers.exchangeMessages("a", "c");
            requestFrom(peers, "q", "a", "c");
            peers.deliver("a", "p", Grant.class);
            peers.exchangeMessages("p", "b");
        };
        assertTwoHoldersWithout("GRANT without the incarnations it knows", RECOVERY_BY_READING, script);
        assertTwoHoldersWithout("S2 the incarnation of the reader is not noted", RECOVERY_BY_READING, script);
    }

    @Test
    void twoRestartedVotersRecoverFromEachOther() {
        assertTwoHoldersWithout("S2 recovering voters answer like others", RECOVERY_BY_READING, peers -> {
            acquireWithVotesOfAAndB(peers);
            peers.restart("a");
            peers.restart("b");
            peers.exchangeMessages("a", "b");
            peers.exchangeMessages("a", "c");
            requestFrom(peers, "q", "a", "c");
        });
    }

    @Test
    void responseOfReplacedProcessIsCounted() {
        assertTwoHoldersWithout(
                "S3 answers are not checked against each other", RECOVERY_BY_READING.withVoters(5), peers -> {
                    delayGrantOfBAndRestart(peers);
                    peers.exchangeMessages("b", "a");
                    peers.restart("a");
                    peers.exchangeMessages("a", "c");
                    peers.exchangeMessages("a", "d");
                    peers.exchangeMessages("a", "e");
                    peers.exchangeMessages("b", "d");
                    peers.exchangeMessages("b", "e");
                    deliverDelayedGrantOfB(peers);
                });
    }

    @Test
    void reportedIncarnationsAreNotAdopted() {
        assertTwoHoldersWithout("S4 incarnations are not adopted", RECOVERY_BY_READING.withVoters(5), peers -> {
            delayGrantOfBAndRestart(peers);
            peers.exchangeMessages("b", "a");
            peers.exchangeMessages("b", "d");
            peers.exchangeMessages("b", "e");
            peers.restart("a");
            peers.exchangeMessages("a", "c");
            peers.exchangeMessages("a", "d");
            peers.exchangeMessages("a", "e");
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
        peers.exchangeMessages("p", "a");
        peers.exchangeMessages("p", "c");
    }

    // ---- changes to the list of voters

    @Test
    void recoveryFromNewVoterListMissesEarlierGrant() {
        assertTwoHoldersWithout("C2 a changed list is read from", VOTER_LIST_ROLLOUT, peers -> {
            acquireUnderPreviousList(peers);
            peers.rollOut("c", "a", "b", "c", "d");
            peers.exchangeMessages("c", "a");
            peers.exchangeMessages("c", "d");
            requestFrom(peers, "q", "a", "c", "d");
        });
    }

    /** Tests an operating requirement of a rollout. It depends on a setting, so there is no mutation for it. */
    @Test
    void previousVotersAreRemovedTooSoon() {
        for (Recovery.Mode mode : List.of(Recovery.Mode.WAIT, Recovery.Mode.READ_OR_WAIT)) {
            PeerScript peers = new PeerScript(VOTER_LIST_ROLLOUT);
            acquireUnderPreviousList(peers);
            peers.rollOut("b", "a", "b", "c", "d");
            peers.rollOut("c", "a", "b", "c", "d");
            // All instances now have the new list, but b and c have not recovered yet.
            peers.restart("c", mode);
            peers.exchangeMessages("c", "a");
            peers.exchangeMessages("c", "d");
            requestFrom(peers, "q", "a", "c", "d");
            assertThat(peers.holders()).isEqualTo(mode == Recovery.Mode.WAIT ? List.of("p") : List.of("p", "q"));
        }
    }

    @Test
    void voterGrantsToRequesterWithDifferentList() {
        assertTwoHoldersWithout("I3 groups that differ talk to each other", VOTER_LIST_ROLLOUT, peers -> {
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
    private static void acquireUnderPreviousList(PeerScript peers) {
        peers.recoverAllVoters();
        for (String rolledOut : new String[] {"a", "d", "q"}) {
            peers.rollOut(rolledOut, "a", "b", "c", "d");
        }
        peers.advance(31);
        peers.tick("a");
        peers.tick("d");
        peers.dropAllMessages();
        requestFrom(peers, "p", "b", "c");
        assertThat(peers.holders()).containsExactly("p");
    }

    // ---- cold starts

    @Test
    void workerHoldsLeaseThroughColdStart() {
        assertTwoHoldersWithout("S6 with workers that may hold", COLD_START.withWorkers(2), peers -> {
            acquireWithVotesOfAAndB(peers);
            performColdStart(peers, "a", "b", "c");
            requestFrom(peers, "q", "a", "b");
        });
    }

    @Test
    void majorityAloneConfirmsColdStart() {
        assertTwoHoldersWithout("S6 a majority instead of all", COLD_START, peers -> {
            peers.recoverAllVoters();
            requestFrom(peers, "a", "b", "c");
            performColdStart(peers, "b", "c");
            requestFrom(peers, "b", "b", "c");
        });
    }

    @Test
    void voterFromEarlierColdStartConfirmsAnother() {
        assertTwoHoldersWithout("S6 the vector is not compared", COLD_START, peers -> {
            performColdStart(peers, "a", "b", "c");
            requestFrom(peers, "a", "b", "c");
            peers.restart("b");
            peers.restart("c");
            peers.advance(4);
            for (String voter : new String[] {"b", "c"}) {
                peers.tick(voter);
            }
            peers.exchangeMessages("b", "c");
            peers.exchangeMessages("a", "b");
            peers.exchangeMessages("a", "c");
            requestFrom(peers, "b", "b", "c");
        });
    }

    @Test
    void processHoldsLeaseWhileItsVoterRecovers() {
        assertTwoHoldersWithout("R10 a process asks while its own voter recovers", COLD_START, peers -> {
            peers.dropAllMessages();
            performPartialColdStart(peers, "b", "c", "a");
            requestFrom(peers, "a", "b", "c");
            peers.restart("b");
            peers.restart("c");
            peers.advance(4);
            peers.tick("a");
            peers.tick("b");
            peers.tick("c");
            peers.exchangeMessages("b", "c");
            peers.exchangeMessages("a", "b");
            peers.exchangeMessages("a", "c");
            requestFrom(peers, "b", "b", "c");
        });
    }

    @Test
    void coldStartIgnoresClockDifference() {
        assertTokenDecreasesWithout("S6 without the wait for clocks", COLD_START, peers -> {
            peers.setClockAhead("a", 3);
            peers.recoverAllVoters();
            requestFrom(peers, "a", "a", "b", "c");
            performColdStart(peers, 1, "a", "b", "c");
            requestFrom(peers, "b", "b", "c");
        });
    }

    // ---- helpers

    private static void acquireWithVotesOfAAndB(PeerScript peers) {
        peers.recoverAllVoters();
        peers.acquire("p");
        peers.exchangeMessages("p", "a");
        peers.exchangeMessages("p", "b");
        assertThat(peers.holders()).containsExactly("p");
        peers.dropMessages("p", "c");
    }

    /** Lets p acquire the lease with all votes, and then lets q wait for it. */
    private static void acquireWhileQWaits(PeerScript peers) {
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
                peers.exchangeMessages(requester, voter);
            }
        }
    }

    private static void restartByWaiting(PeerScript peers, String voter) {
        peers.restart(voter);
        peers.advance(4);
        peers.tick(voter);
    }

    private static void performColdStart(PeerScript peers, String... voters) {
        performColdStart(peers, 4, voters);
    }

    private static void performColdStart(PeerScript peers, int ticks, String... voters) {
        for (String voter : voters) {
            peers.restart(voter);
        }
        peers.advance(ticks);
        for (String voter : voters) {
            peers.tick(voter);
        }
        for (String first : voters) {
            for (String second : voters) {
                peers.exchangeMessages(first, second);
            }
        }
    }

    /** Two voters recover, and their messages to the third are lost. */
    private static void performPartialColdStart(PeerScript peers, String first, String second, String third) {
        peers.advance(4);
        peers.tick(first);
        peers.tick(second);
        peers.exchangeMessages(first, second);
        for (String voter : new String[] {first, second}) {
            peers.deliver(voter, third, Read.class);
            peers.deliver(third, voter, State.class);
            peers.dropMessages(third, voter);
            peers.dropMessages(voter, third);
        }
    }

    private static void assertTwoHoldersWithout(String rule, PeerWalkSetting setting, Consumer<PeerScript> script) {
        assertViolatedOnlyWithout(
                rule, setting, script, peers -> peers.holders().size() > 1);
    }

    /** Asserts that the given instance is served if, and only if, the rule is removed. */
    private static void assertServedWithout(
            String rule, PeerWalkSetting setting, String expectedHolder, Consumer<PeerScript> script) {
        assertViolatedOnlyWithout(
                rule, setting, script, peers -> peers.holders().equals(List.of(expectedHolder)));
    }

    private static void assertTokenDecreasesWithout(String rule, PeerWalkSetting setting, Consumer<PeerScript> script) {
        assertViolatedOnlyWithout(rule, setting, script, PeerScript::hasTokenDecreased);
    }

    private static void assertViolatedOnlyWithout(
            String rule,
            PeerWalkSetting setting,
            Consumer<PeerScript> script,
            Function<PeerScript, Boolean> isViolation) {
        boolean isViolated = Mutations.named(rule).mutant().run(() -> {
            PeerScript weakened = new PeerScript(setting);
            script.accept(weakened);
            return isViolation.apply(weakened);
        });
        assertThat(isViolated).as("without %s", rule).isTrue();
        PeerScript unmodified = new PeerScript(setting);
        try {
            script.accept(unmodified);
        } catch (AssertionError scriptDiverged) {
            // With the rule in place, a message that the script expects is never sent, so the violation cannot occur.
            assertThat(scriptDiverged).hasMessageStartingWith("no ");
        }
        assertThat(isViolation.apply(unmodified)).as("with %s", rule).isFalse();
    }
}
