package io.coordination.process;

import io.coordination.election.InstanceCoordinator;
import io.coordination.election.Leader;
import io.coordination.election.Leadership;
import io.coordination.election.LeadershipListener;
import io.coordination.election.NotLeaderException;
import io.coordination.lock.LeaseLostException;
import io.coordination.process.Line.Kind;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;

/**
 * The leader's workload. It writes with its term, treating the group like a seat that it holds for as long as it leads.
 */
class Leading implements LeadershipListener {

    static final String GROUP = "work";

    private static final int PAUSE = 50;

    private final InstanceCoordinator coordinator;
    private final Ledger ledger;
    private final Voice voice;

    /** A lower bound on the time at which any lease was granted. */
    private final long born = System.nanoTime();

    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile @Nullable Turn turn;
    private long ending;

    Leading(InstanceCoordinator coordinator, Ledger ledger, Voice voice) {
        this.coordinator = coordinator;
        this.ledger = ledger;
        this.voice = voice;
    }

    @Override
    public void elected(Leadership leadership) {
        Turn begun = new Turn(voice, ledger, leadership.lease(), born, "leads");
        begun.begin();
        turn = begun;
    }

    @Override
    public void revoked(Leadership leadership) {
        Turn ended = turn;
        if (ended != null) {
            ending = ended.ending();
        }
    }

    /** Also called after the lease has been released. */
    @Override
    public void changed(String group, @Nullable Leader leader) {
        Turn ended = turn;
        if (ended != null && ending != 0) {
            ended.ended(ending);
            turn = null;
            ending = 0;
        }
    }

    @EventListener
    void begin(ApplicationReadyEvent ready) {
        Thread worker = new Thread(this::work, "leader");
        worker.setDaemon(true);
        worker.start();
    }

    @EventListener
    void end(ContextClosedEvent closed) {
        stopped.countDown();
    }

    private void work() {
        try {
            while (!stopped.await(PAUSE, TimeUnit.MILLISECONDS)) {
                write();
            }
        } catch (InterruptedException | RuntimeException broken) {
            voice.say(Kind.BROKEN, "leader: " + broken);
        }
    }

    private void write() throws InterruptedException {
        try {
            coordinator.<Void, RuntimeException>callAsLeader(GROUP, leadership -> {
                Turn now = turn;
                // The elected callback may not have run yet
                if (now != null && now.lease().token().equals(leadership.term())) {
                    now.write();
                    now.look();
                }
                return null;
            });
        } catch (NotLeaderException | LeaseLostException notNow) {
            // Another instance is the leader
        }
    }
}
