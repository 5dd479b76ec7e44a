package io.coordination.channel;

import io.coordination.ProcessId;
import org.jspecify.annotations.Nullable;

/**
 * Signals that another instance has changed its state, has linked with a different process, or is now reached by a
 * different route.
 *
 * @param before the member before the change
 * @param now the member after the change
 */
public record MemberChange(Member before, Member now) {

    /** {@return the newly linked process, or null if there is none} */
    public @Nullable ProcessId linked() {
        ProcessId process = now.linked();
        return process == null || process.equals(before.linked()) ? null : process;
    }

    /** {@return the process that is no longer linked, or null if there is none} */
    public @Nullable ProcessId unlinked() {
        ProcessId process = before.linked();
        return process == null || process.equals(now.linked()) ? null : process;
    }

    /** {@return the process that closed its link during a normal shutdown, or null if there is none} */
    public @Nullable ProcessId stopped() {
        String problem = now.problem();
        return problem != null && LinkRefusedException.isShutdown(problem) ? now.process() : null;
    }
}
