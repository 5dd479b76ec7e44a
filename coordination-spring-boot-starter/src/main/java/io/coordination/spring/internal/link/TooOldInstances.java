package io.coordination.spring.internal.link;

import io.coordination.channel.Channel;
import io.coordination.channel.Member;
import io.coordination.channel.PeerChannel;
import io.coordination.runtime.SanitizingLogger;
import io.coordination.runtime.internal.WarningLimit;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Reports the linked instances whose greeting shows that their release is too old to run beside this one. */
public final class TooOldInstances {

    public static final String REMEDY =
            "Stop that instance. Update one release at a time, or stop all instances first.";

    private static final Logger log = SanitizingLogger.named("io.coordination.channel");

    private TooOldInstances() {}

    /** Returns their node ids. */
    public static List<String> of(@Nullable Channel channel) {
        return channel instanceof PeerChannel links
                ? links.members().stream()
                        .map(Member::node)
                        .filter(links::isTooOld)
                        .toList()
                : List.of();
    }

    public static String describe(String node) {
        return node + " runs release 0.3 of the starter or an older one, which must not run beside this release."
                + " It may miss messages, and run jobs twice.";
    }

    static void warnWhenLinked(PeerChannel links) {
        WarningLimit warnings = new WarningLimit();
        Object unused = links.watch(change -> {
            if (change.linked() != null && links.isTooOld(change.now().node()) && warnings.once(change.linked())) {
                log.warn("{} {}", describe(change.now().node()), REMEDY);
            }
        });
    }
}
