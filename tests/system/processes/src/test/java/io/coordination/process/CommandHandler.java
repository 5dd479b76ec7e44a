package io.coordination.process;

import io.coordination.channel.Channel;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.Resource;
import io.coordination.process.Line.Kind;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Handles the commands that the parent process sends to the instance's standard input. {@code hold SEAT} acquires a
 * lease and keeps it, through any {@code write} commands, until {@code release}. {@code links} reports the state of the
 * other instances, and {@code link-types} reports the {@link LinkType} by which each is linked.
 */
final class CommandHandler {

    static final String LEASE_DETAIL = "ordered";

    private static final long CHECK_INTERVAL_MILLIS = 50;

    private final DistributedLockManager locks;
    private final Channel channel;
    private final Ledger ledger;
    private final Reporter reporter;
    private final LinkedBlockingQueue<String> holderCommands = new LinkedBlockingQueue<>();

    CommandHandler(DistributedLockManager locks, Channel channel, Ledger ledger, Reporter reporter) {
        this.locks = locks;
        this.channel = channel;
        this.ledger = ledger;
        this.reporter = reporter;
    }

    /** Handles commands until the parent process closes the input. */
    void readCommands(InputStream in) throws IOException {
        BufferedReader commands = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
        for (String command = commands.readLine(); command != null; command = commands.readLine()) {
            String[] parts = command.split(" ", 2);
            switch (parts[0]) {
                case "hold" -> new Thread(() -> hold(parts[1]), "holder").start();
                case "write", "release" -> holderCommands.add(parts[0]);
                case "links" -> reporter.report(Kind.LINKS, describeLinks());
                case "link-types" -> reporter.report(Kind.LINKS, describeLinkTypes());
                default -> reporter.report(Kind.BROKEN, "Unknown command: " + command);
            }
        }
    }

    private String describeLinks() {
        return channel.members().stream()
                .map(member -> member.node() + "=" + member.state())
                .collect(Collectors.joining(" "));
    }

    private String describeLinkTypes() {
        return channel.members().stream()
                .filter(member -> member.linked() != null)
                .map(member -> member.node() + "=" + (member.detour() == null ? LinkType.DIRECT : LinkType.STORE))
                .sorted()
                .collect(Collectors.joining(" "));
    }

    private void hold(String seat) {
        long requestedAt = System.nanoTime();
        Resource resource = Resource.of(Load.LOCK_NAME, seat);
        try {
            Lease lease = locks.acquire(resource, locks.optionsFor(resource).withWaitAtMost(Duration.ofSeconds(30)));
            LeaseSession session = new LeaseSession(reporter, ledger, lease, requestedAt, LEASE_DETAIL);
            session.begin();
            String command = null;
            while (!"release".equals(command)) {
                command = holderCommands.poll(CHECK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
                if (command == null) {
                    session.reportHeld();
                } else if (command.equals("write")) {
                    session.write();
                }
            }
            session.release();
        } catch (LockNotAcquiredException | InterruptedException e) {
            reporter.report(Kind.BROKEN, "The command to hold " + seat + " has failed: " + e);
        }
    }
}
