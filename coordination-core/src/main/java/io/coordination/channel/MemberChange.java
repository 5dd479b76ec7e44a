package io.coordination.channel;

import io.coordination.ProcessId;
import org.jspecify.annotations.Nullable;

/** Another node is in another state than before, another process of it is linked, or its link takes another way. */
public record MemberChange(Member before, Member now) {

    /** {@return the process to which there is a link from now on; null if none has come} */
    public @Nullable ProcessId linked() {
        ProcessId process = now.linked();
        return process == null || process.equals(before.linked()) ? null : process;
    }

    /** {@return the process to which there is no link any more; null if none has gone} */
    public @Nullable ProcessId unlinked() {
        ProcessId process = before.linked();
        return process == null || process.equals(now.linked()) ? null : process;
    }

    /** {@return the process that has closed its link because it stops normally; null if none has} */
    public @Nullable ProcessId stopped() {
        String problem = now.problem();
        return problem != null && LinkRefusedException.isShutdown(problem) ? now.process() : null;
    }
}
