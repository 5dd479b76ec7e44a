package io.coordination.causal;

/** Limits the number of this process's messages that other processes have not yet handled. */
final class PublishWindow {

    private final KnownProcesses processes;
    private final MessageSettings settings;

    /** The size of the last message that did not fit, or 0 if a message has fit since. */
    private int blockedBytes;

    PublishWindow(KnownProcesses processes, MessageSettings settings) {
        this.processes = processes;
        this.settings = settings;
    }

    boolean hasCapacity(int bytes, long now) {
        boolean isOpen = isOpen(bytes, now);
        blockedBytes = isOpen ? 0 : bytes;
        return isOpen;
    }

    /** Whether the last message that did not fit still does not fit. */
    boolean isFull(long now) {
        return !isOpen(blockedBytes, now);
    }

    private boolean isOpen(int bytes, long now) {
        SenderLog ownLog = processes.ownLog;
        return ownLog.known() - processes.handledByResponsive(now) < settings.window()
                && (ownLog.retainedBytes() == 0 || ownLog.retainedBytes() + bytes <= settings.unhandledBytes())
                && !isCongested();
    }

    /**
     * Whether a message published by a handler fits. Handlers get extra capacity and never block, because the processes
     * that would free capacity may be waiting for those handlers. While the window is {@linkplain #isCongested
     * congested}, only handlers may publish.
     */
    boolean hasCapacityForHandler(int bytes) {
        SenderLog ownLog = processes.ownLog;
        return ownLog.known() - ownLog.forgotten() < MessageSettings.RESERVE_FACTOR * (long) settings.window()
                && ownLog.retainedBytes() + bytes <= MessageSettings.RESERVE_FACTOR * settings.unhandledBytes();
    }

    /** Whether the retained messages of a sender use nearly all of its capacity. */
    boolean isRetainingTooMuch() {
        long limit = settings.unhandledBytes();
        long threshold = limit - Math.min(MessageSettings.LARGEST_PAYLOAD, limit / 2);
        return isCongested() || processes.logs.values().stream().anyMatch(log -> log.retainedBytes() > threshold);
    }

    /**
     * Whether a sender's messages are accumulating, because its handlers publish faster than other processes handle
     * them or because a process has stalled.
     */
    boolean isCongested() {
        for (SenderLog log : processes.logs.values()) {
            if (log.known() - log.forgotten() > MessageSettings.RESERVE_FACTOR / 2 * (long) settings.window()) {
                return true;
            }
        }
        return false;
    }
}
