package io.coordination.causal;

/** Limits the number of this process's messages that other processes have not yet handled. */
final class PublishWindow {

    private final KnownProcesses processes;
    private final MessageSettings settings;

    /** The size of the last message that did not fit, or 0 if a message has fit since. */
    private int wantedBytes;

    PublishWindow(KnownProcesses processes, MessageSettings settings) {
        this.processes = processes;
        this.settings = settings;
    }

    boolean hasRoom(int bytes, long now) {
        boolean isOpen = isOpen(bytes, now);
        wantedBytes = isOpen ? 0 : bytes;
        return isOpen;
    }

    /** Whether the last message that did not fit still does not fit. */
    boolean isFull(long now) {
        return !isOpen(wantedBytes, now);
    }

    private boolean isOpen(int bytes, long now) {
        SenderLog own = processes.own;
        return own.known() - processes.handledByAwake(now) < settings.window()
                && (own.bytes() == 0 || own.bytes() + bytes <= settings.unhandledBytes())
                && !isCrowded();
    }

    /**
     * Handlers get extra capacity. They never wait for it, because the processes that would free capacity may be
     * waiting for them. No other caller publishes while the window is {@linkplain #isCrowded congested}.
     */
    boolean hasRoomForHandler(int bytes) {
        SenderLog own = processes.own;
        return own.known() - own.forgotten() < MessageSettings.RESERVE * (long) settings.window()
                && own.bytes() + bytes <= MessageSettings.RESERVE * settings.unhandledBytes();
    }

    /** Whether the retained messages of a sender use nearly all of its capacity. */
    boolean keepsTooMuch() {
        long limit = settings.unhandledBytes();
        long nearlyAll = limit - Math.min(MessageSettings.LARGEST_PAYLOAD, limit / 2);
        return isCrowded() || processes.logs.values().stream().anyMatch(log -> log.bytes() > nearlyAll);
    }

    /**
     * Whether a sender's messages are accumulating, because its handlers publish faster than other processes handle
     * them or because a process has stalled.
     */
    boolean isCrowded() {
        for (SenderLog log : processes.logs.values()) {
            if (log.known() - log.forgotten() > MessageSettings.RESERVE / 2 * (long) settings.window()) {
                return true;
            }
        }
        return false;
    }
}
