package io.coordination.causal;

/** Limits how many own messages others have not handled. */
final class PublishWindow {

    private final KnownProcesses processes;
    private final MessageSettings settings;

    /** The size of the message for which there was no room last; 0 if there has been room since. */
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

    /** Whether there is still no room for the message that had none last. */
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
     * Handlers have more room. They never wait for it, as the processes that are to make room may wait for them. No other caller
     * publishes while messages {@linkplain #isCrowded pile up}.
     */
    boolean hasRoomForHandler(int bytes) {
        SenderLog own = processes.own;
        return own.known() - own.forgotten() < MessageSettings.RESERVE * (long) settings.window()
                && own.bytes() + bytes <= MessageSettings.RESERVE * settings.unhandledBytes();
    }

    /** Whether the kept messages of a sender take nearly all of its room. */
    boolean keepsTooMuch() {
        long limit = settings.unhandledBytes();
        long nearlyAll = limit - Math.min(MessageSettings.LARGEST_PAYLOAD, limit / 2);
        return isCrowded() || processes.logs.values().stream().anyMatch(log -> log.bytes() > nearlyAll);
    }

    /** Whether messages of a sender pile up: its handlers publish more than others handle, or a process stands still. */
    boolean isCrowded() {
        for (SenderLog log : processes.logs.values()) {
            if (log.known() - log.forgotten() > MessageSettings.RESERVE / 2 * (long) settings.window()) {
                return true;
            }
        }
        return false;
    }
}
