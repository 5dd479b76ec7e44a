package io.coordination.peer;

import io.coordination.Internal;
import io.coordination.runtime.internal.Mutex;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/**
 * The data that an instance keeps across restarts, in two small files: its last incarnation (a number that increases
 * with each start), and an upper bound on the fencing token bases that it has granted as a voter. Only one process can
 * use the directory at a time; a second process is rejected while the first is running. Thread-safe.
 *
 * @hidden
 */
@Internal
public final class DataDirectory implements TokenCeiling, AutoCloseable {

    private static final String CEILING_FILE = "token-ceiling";
    private static final String INCARNATION_FILE = "incarnation";

    /**
     * Channels of lock files that another owner in this JVM has locked. They are never closed, because on POSIX systems that would release the lock of that owner.
     */
    private static final Queue<FileChannel> REJECTED_CHANNELS = new ConcurrentLinkedQueue<>();

    private final Path directory;
    private final String nodeId;
    private final Executor writer;
    private final Mutex writeLock = new Mutex();
    private volatile long stored;

    // Guarded by the write lock
    private FileChannel lockFile;
    private boolean isPaused;
    private long incarnation;

    /**
     * Opens the directory, and creates it if it is missing.
     *
     * @param nodeId the node id; a directory that belongs to another node id is rejected
     * @param writer runs the writes to the disk
     * @throws DataDirectoryException if the directory cannot be used, with the reason and the remedy
     */
    public DataDirectory(Path directory, String nodeId, Executor writer) {
        this.directory = directory.toAbsolutePath();
        this.nodeId = nodeId;
        this.writer = writer;
        this.lockFile = lock();
        try {
            this.stored = read(CEILING_FILE);
        } catch (RuntimeException failure) {
            close();
            throw failure;
        }
    }

    /**
     * Returns an incarnation that is higher than all earlier incarnations of this instance, and at least
     * {@code wallMillis}. Blocks until the value is stored.
     */
    public long nextIncarnation(long wallMillis) {
        return writeLock.call(() -> {
            long next = Math.max(wallMillis, read(INCARNATION_FILE) + 1);
            write(INCARNATION_FILE, next);
            incarnation = next;
            return next;
        });
    }

    @Override
    public long stored() {
        return stored;
    }

    @Override
    public CompletionStage<?> raise(long ceiling) {
        return CompletableFuture.runAsync(() -> store(ceiling), writer);
    }

    /** Releases the directory until {@link #resume} or the next write, because a stopped context has no open file. */
    public void pause() {
        writeLock.run(() -> {
            close();
            isPaused = true;
        });
    }

    /**
     * Locks the directory again, if it is paused.
     *
     * @throws DataDirectoryException if another process is using the directory, or has used it since the pause
     */
    public void resume() {
        writeLock.run(() -> {
            if (isPaused) {
                lockFile = lock();
                requireUnchanged();
                isPaused = false;
            }
        });
    }

    /** This voter knows nothing of the grants of another process, so it must not vote from memory. */
    private void requireUnchanged() {
        try {
            if (read(INCARNATION_FILE) != incarnation || read(CEILING_FILE) != stored) {
                throw new DataDirectoryException(
                        "Another process of " + nodeId + " has used the data directory " + directory
                                + " while this application was stopped. Start a new process instead.",
                        null);
            }
        } catch (RuntimeException failure) {
            closeAfterFailure(lockFile, failure);
            throw failure;
        }
    }

    /** Releases the directory, so that another process can use it. */
    @Override
    public void close() {
        writeLock.lock();
        try {
            isPaused = false;
            lockFile.close();
        } catch (IOException failure) {
            throw new UncheckedIOException("Cannot close the lock of the data directory " + directory + ".", failure);
        } finally {
            writeLock.unlock();
        }
    }

    private void store(long ceiling) {
        writeLock.run(() -> {
            resume();
            if (ceiling > stored) {
                write(CEILING_FILE, ceiling);
                stored = ceiling;
            }
        });
    }

    private FileChannel lock() {
        FileChannel file;
        try {
            Files.createDirectories(directory);
            file = FileChannel.open(directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException failure) {
            throw unusableException("it cannot be written: " + failure, failure);
        }
        try {
            if (file.tryLock() != null) {
                return file;
            }
            file.close();
        } catch (OverlappingFileLockException inThisJvm) {
            REJECTED_CHANNELS.add(file);
        } catch (IOException failure) {
            closeAfterFailure(file, failure);
            throw unusableException("it cannot be locked: " + failure, failure);
        }
        throw new DataDirectoryException(
                "The data directory " + directory + " is in use by another process of " + nodeId
                        + ". Stop that process, or give this instance its own coordination.node-id and data"
                        + " directory.",
                null);
    }

    private static void closeAfterFailure(FileChannel file, Exception cause) {
        try {
            file.close();
        } catch (IOException failure) {
            cause.addSuppressed(failure);
        }
    }

    /** Reads the number stored in a file. Returns 0 if the file does not exist yet. */
    private long read(String name) {
        Path file = directory.resolve(name);
        if (!Files.exists(file)) {
            return 0;
        }
        try {
            List<String> lines = Files.readAllLines(file, StandardCharsets.UTF_8);
            if (lines.size() == 2 && lines.get(0).equals(nodeId)) {
                return Long.parseLong(lines.get(1));
            }
            if (lines.size() == 2) {
                throw new DataDirectoryException(
                        "The data directory " + directory + " belongs to " + lines.get(0) + ", but this instance is "
                                + nodeId + ". Each instance needs its own directory.",
                        null);
            }
            throw new NumberFormatException(lines.size() + " lines");
        } catch (IOException | NumberFormatException failure) {
            throw unusableException(
                    file + " does not contain the expected data. If it is damaged, stop the instance for the"
                            + " duration of the longest grant and delete the file; tokens then rely on the wall"
                            + " clock for one start",
                    failure);
        }
    }

    /** Writes atomically: after a crash, the file has either the old or the new content. */
    private void write(String name, long value) {
        Path tempFile = directory.resolve(name + ".new");
        try {
            Files.writeString(tempFile, nodeId + "\n" + value + "\n");
            force(tempFile, StandardOpenOption.WRITE);
            Files.move(
                    tempFile,
                    directory.resolve(name),
                    StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
            if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                // Otherwise a power failure could lose the rename. Non-POSIX systems do not need this, and may reject
                // it.
                force(directory, StandardOpenOption.READ);
            }
        } catch (IOException failure) {
            throw unusableException(name + " cannot be stored: " + failure, failure);
        }
    }

    private static void force(Path path, OpenOption option) throws IOException {
        try (FileChannel opened = FileChannel.open(path, option)) {
            opened.force(true);
        }
    }

    private DataDirectoryException unusableException(String reason, Exception cause) {
        return new DataDirectoryException(
                "The data directory " + directory + " cannot be used: " + reason
                        + ". Check its permissions and free space, or remove coordination.peers.data-directory.",
                cause);
    }
}
