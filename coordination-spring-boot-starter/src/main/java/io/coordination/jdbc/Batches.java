package io.coordination.jdbc;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests that arrive during one call to the database together in the next one, without a timer. Callers wait, so their number bounds the
 * queue. The calls run on a worker: an interrupt of one caller must not break the connection of all. Safe for any thread.
 */
final class Batches<T, R extends @Nullable Object> {

    private record Request<T, R extends @Nullable Object>(T item, CompletableFuture<R> answer) {}

    private final Executor workers;
    private final int maximumSize;
    private final Function<List<T>, Function<T, R>> call;
    private final Deque<Request<T, R>> waiting = new ArrayDeque<>();
    private boolean isSending;

    /** @param call sends a batch, and returns the answers for its items */
    Batches(Executor workers, int maximumSize, Function<List<T>, Function<T, R>> call) {
        this.workers = workers;
        this.maximumSize = maximumSize;
        this.call = call;
    }

    /** Waits for the answer. An interrupt does not end the wait, and stays set. */
    R send(T item) {
        Request<T, R> request = new Request<>(item, new CompletableFuture<>());
        boolean starts;
        synchronized (waiting) {
            waiting.add(request);
            starts = !isSending;
            isSending = true;
        }
        if (starts) {
            start();
        }
        try {
            return request.answer().join();
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof RuntimeException failure ? failure : failed;
        }
    }

    private void start() {
        try {
            workers.execute(this::sendAll);
        } catch (RuntimeException | Error noThread) {
            sendAll();
        }
    }

    private void sendAll() {
        for (List<Request<T, R>> batch = next(); !batch.isEmpty(); batch = next()) {
            sendBatch(batch);
        }
    }

    private List<Request<T, R>> next() {
        synchronized (waiting) {
            List<Request<T, R>> batch = new ArrayList<>();
            while (batch.size() < maximumSize && !waiting.isEmpty()) {
                batch.add(waiting.remove());
            }
            isSending = !batch.isEmpty();
            return batch;
        }
    }

    private void sendBatch(List<Request<T, R>> batch) {
        try {
            Function<T, R> answers =
                    call.apply(batch.stream().map(Request::item).toList());
            batch.forEach(request -> request.answer().complete(answers.apply(request.item())));
        } catch (RuntimeException | Error failure) {
            if (failure instanceof RuntimeException refused && SqlErrors.isOfTheStatement(refused)) {
                split(batch, refused);
                return;
            }
            // The database does not answer. Requests that have waited for this call would wait as long again.
            List<Request<T, R>> all = new ArrayList<>(batch);
            synchronized (waiting) {
                all.addAll(waiting);
                waiting.clear();
            }
            all.forEach(request -> request.answer().completeExceptionally(failure));
        }
    }

    /** One locked or refused row must not fail the others. */
    private void split(List<Request<T, R>> batch, RuntimeException failure) {
        if (batch.size() == 1) {
            batch.get(0).answer().completeExceptionally(failure);
        } else {
            sendBatch(batch.subList(0, batch.size() / 2));
            sendBatch(batch.subList(batch.size() / 2, batch.size()));
        }
    }
}
