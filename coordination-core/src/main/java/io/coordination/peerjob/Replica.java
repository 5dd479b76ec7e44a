package io.coordination.peerjob;

import io.coordination.peerjob.JobMessage.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The jobs in one voter's memory. Acts as a Paxos acceptor for each job. A pure state machine that is not thread-safe.
 */
final class Replica {

    static final int MAXIMUM_JOBS = 10_000;

    private final NavigableMap<String, StoredJob> jobs = new TreeMap<>();

    JobMessage answer(JobMessage request) {
        StoredJob asked = request.job();
        StoredJob own = jobs.getOrDefault(asked.name(), StoredJob.absent(asked.name()));
        if (request.kind() == Kind.READ || request.kind() == Kind.READ_HISTORY) {
            return request.answer(Kind.YES, request.kind() == Kind.READ ? own.withoutHistory() : own);
        }
        if (jobs.size() >= MAXIMUM_JOBS && !jobs.containsKey(asked.name())) {
            return request.answer(Kind.FULL, own);
        }
        // No ballot is promised twice, so two writers cannot both get a majority for the same number
        if (request.kind() == Kind.PREPARE && asked.promised() > own.promised()) {
            jobs.put(asked.name(), own.withPromise(asked.promised()));
            return request.answer(Kind.YES, own);
        }
        if (request.kind() == Kind.ACCEPT && asked.accepted() >= own.promised()) {
            jobs.put(asked.name(), asked);
            return request.answer(Kind.YES, StoredJob.absent(asked.name()));
        }
        return request.answer(Kind.NO, own.withoutHistory());
    }

    JobMessage page(JobMessage request) {
        List<StoredJob> page = new ArrayList<>();
        int room = JobWire.ROOM;
        for (StoredJob job : jobs.tailMap(request.job().name(), false).values()) {
            room -= JobWire.maximumSize(job);
            if (room < 0) {
                break;
            }
            page.add(job);
        }
        return new JobMessage(Kind.PAGE, request.asker(), request.round(), page);
    }

    void adopt(StoredJob copy) {
        jobs.merge(copy.name(), copy, StoredJob::merge);
    }
}
