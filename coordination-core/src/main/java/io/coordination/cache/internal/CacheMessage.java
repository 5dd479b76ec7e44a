package io.coordination.cache.internal;

import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.WireReader;
import io.coordination.channel.WireWriter;
import java.util.Map;

/** A message between the caches of two instances. {@code tests/compatibility/FORMATS.md} describes the format. */
sealed interface CacheMessage {

    int NOTICE = 0;
    int CONFIRMATION = 1;
    int VALUE_HASHES = 1;

    /** The process that has written the message. A voter may have forwarded it. */
    ProcessId origin();

    Body toBody();

    /**
     * Evictions, or a heartbeat.
     *
     * @param settings a hash of the names of the caches whose evictions the origin sends
     * @param sequence the number of notices so far that were no heartbeats, including this one
     * @param isLast whether the origin is stopping, and has sent all its evictions
     * @param blocked all entries that must not be stored now, because the origin is removing them
     */
    record Notice(
            ProcessId origin,
            long settings,
            long sequence,
            boolean isLast,
            boolean wantsConfirmation,
            Evictions evictions,
            Evictions blocked)
            implements CacheMessage {

        long previousSequence() {
            return evictions.isEmpty() && !isLast ? sequence : sequence - 1;
        }

        @Override
        public Body toBody() {
            WireWriter out = begin(NOTICE, origin, sequence);
            out.fixed(settings);
            out.octet(isLast ? 1 : 0);
            out.octet(wantsConfirmation ? 1 : 0);
            write(out, evictions);
            write(out, blocked);
            if (evictions.hasValueHashes()) {
                out.octet(VALUE_HASHES);
                evictions.keys.values().forEach(keys -> keys.values().forEach(out::fixed));
            }
            return out.body();
        }
    }

    /** Says that the origin stores no more values from before the target's notices up to the sequence number. */
    record Confirmation(ProcessId origin, ProcessId target, long sequence) implements CacheMessage {

        @Override
        public Body toBody() {
            WireWriter out = begin(CONFIRMATION, origin, sequence);
            write(out, target);
            return out.body();
        }
    }

    private static WireWriter begin(int kind, ProcessId origin, long sequence) {
        WireWriter out = new WireWriter();
        out.octet(kind);
        write(out, origin);
        out.number(sequence, Long.MAX_VALUE);
        return out;
    }

    private static void write(WireWriter out, ProcessId process) {
        out.text(process.nodeId(), ProcessId.LONGEST_NODE_ID);
        out.number(process.incarnation(), Long.MAX_VALUE);
    }

    @SuppressWarnings("EnumOrdinal") // The order of the reasons is part of the format
    private static void write(WireWriter out, Evictions evictions) {
        out.number(evictions.clears.size(), Evictions.MAX_SIZE);
        evictions.clears.forEach((cache, reason) -> {
            out.fixed(cache);
            out.octet(reason.ordinal());
        });
        out.number(evictions.keys.size(), Evictions.MAX_SIZE);
        evictions.keys.forEach((cache, keys) -> {
            out.fixed(cache);
            out.number(keys.size(), Evictions.MAX_SIZE);
            keys.keySet().forEach(out::fixed);
        });
    }

    /** Ignores trailing bytes, so that a later release can add fields. */
    static CacheMessage read(Body body) throws MalformedMessageException {
        WireReader in = new WireReader(body);
        int kind = in.choice(CONFIRMATION);
        ProcessId origin = readProcess(in);
        long sequence = in.number(Long.MAX_VALUE);
        if (kind == CONFIRMATION) {
            return new Confirmation(origin, readProcess(in), sequence);
        }
        long settings = in.fixed();
        boolean isLast = in.choice(1) == 1;
        boolean wantsConfirmation = in.choice(1) == 1;
        Notice notice =
                new Notice(origin, settings, sequence, isLast, wantsConfirmation, readEvictions(in), readEvictions(in));
        if (in.hasMore() && in.octet() == VALUE_HASHES) {
            for (Map<Long, Long> keys : notice.evictions.keys.values()) {
                for (Map.Entry<Long, Long> key : keys.entrySet()) {
                    key.setValue(in.fixed());
                }
            }
        }
        return notice;
    }

    private static ProcessId readProcess(WireReader in) throws MalformedMessageException {
        try {
            return new ProcessId(in.text(ProcessId.LONGEST_NODE_ID), in.number(Long.MAX_VALUE));
        } catch (IllegalArgumentException invalid) {
            throw in.malformed("a node id is invalid");
        }
    }

    private static Evictions readEvictions(WireReader in) throws MalformedMessageException {
        Evictions evictions = new Evictions();
        ClearReason[] reasons = ClearReason.values();
        for (int clears = in.count(Evictions.MAX_SIZE, Long.BYTES); clears > 0; clears--) {
            evictions.clear(in.fixed(), reasons[in.choice(reasons.length - 1)]);
        }
        for (int caches = in.count(Evictions.MAX_SIZE, Long.BYTES); caches > 0; caches--) {
            long cache = in.fixed();
            for (int keys = in.count(Evictions.MAX_SIZE, Long.BYTES); keys > 0; keys--) {
                evictions.evict(cache, in.fixed(), CacheSlot.NO_HASH);
            }
        }
        return evictions;
    }
}
