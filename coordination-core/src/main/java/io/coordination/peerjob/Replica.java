package io.coordination.peerjob;

import io.coordination.job.JobStore;
import io.coordination.peerjob.JobMessage.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The jobs in one voter's memory. Acts as a Paxos acceptor for each job. A pure state machine that is not thread-safe.
 */
final class Replica {

    static final int MAX_JOBS = 10_000;

    private final NavigableMap<String, StoredJob> jobs = new TreeMap<>();

    JobMessage respond(JobMessage request) {
        StoredJob requested = request.job();
        StoredJob stored = jobs.getOrDefault(requested.name(), StoredJob.absent(requested.name()));
        if (request.kind() == Kind.READ || request.kind() == Kind.READ_HISTORY) {
            return request.createResponse(Kind.YES, request.kind() == Kind.READ ? stored.withoutHistory() : stored);
        }
        if (!jobs.containsKey(requested.name()) && !tryMakeRoom(requested.promised())) {
            return request.createResponse(Kind.FULL, stored);
        }
        // No ballot is promised twice, so two writers cannot both get a majority for the same number
        if (request.kind() == Kind.PREPARE && requested.promised() > stored.promised()) {
            jobs.put(requested.name(), stored.withPromise(requested.promised()));
            return request.createResponse(Kind.YES, stored);
        }
        if (request.kind() == Kind.ACCEPT && requested.accepted() >= stored.promised()) {
            jobs.put(requested.name(), requested);
            return request.createResponse(Kind.YES, StoredJob.absent(requested.name()));
        }
        return request.createResponse(Kind.NO, stored.withoutHistory());
    }

    /** A ballot is the time of its proposal in microseconds, so an old one belongs to a removed job. */
    private boolean tryMakeRoom(long ballot) {
        if (jobs.size() >= MAX_JOBS) {
            jobs.values().removeIf(job -> job.promised() < ballot - TimeUnit.MICROSECONDS.convert(JobStore.RETENTION));
        }
        return jobs.size() < MAX_JOBS;
    }

    JobMessage createPage(JobMessage request) {
        List<StoredJob> page = new ArrayList<>();
        int remainingBytes = JobWire.BODY_CAPACITY;
        for (StoredJob job : jobs.tailMap(request.job().name(), false).values()) {
            remainingBytes -= JobWire.maximumSize(job);
            if (remainingBytes < 0) {
                break;
            }
            page.add(job);
        }
        return new JobMessage(Kind.PAGE, request.requester(), request.round(), page);
    }

    void mergeCopy(StoredJob copy) {
        jobs.merge(copy.name(), copy, StoredJob::merge);
    }
}
