package io.coordination.lock;

import io.coordination.Internal;
import io.coordination.ProcessId;
import io.coordination.channel.Body;
import io.coordination.channel.Channel;
import io.coordination.channel.Destination;
import io.coordination.channel.Lane;
import io.coordination.channel.MalformedMessageException;
import io.coordination.channel.Member;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Wake-ups between processes, for stores that do not send their own. They are sent as short text messages over a
 * transport: links, a database or Redis.
 *
 * <p>Thread-safe. Methods block only if the transport does.
 */
public final class SharedWakeUps implements WakeUps {

    /** The destination of wake-ups sent over links. */
    public static final Destination DESTINATION = new Destination("wake-ups");

    /** The receiver name of a broadcast, which notifies all processes that a resource may be free. */
    public static final String EVERYBODY = "";

    /** The audience of a transport: some of the processes, all of them, or all of them and also third parties. */
    private enum Reach {
        SOME,
        ALL,
        PUBLIC
    }

    private static final Consumer<List<String>> NO_TRANSPORT = messages -> {};

    private final String localProcess;
    private final Reach reach;
    private volatile Consumer<List<String>> transport;
    private volatile boolean isReceiving = true;
    private final List<Consumer<? super Resource>> listeners = new CopyOnWriteArrayList<>();
    private final List<Function<String, Optional<String>>> decryptors = new CopyOnWriteArrayList<>();

    /**
     * Creates wake-ups whose transport sends each message to all processes, optionally including this one. The
     * transport may lose messages.
     */
    public SharedWakeUps(ProcessId localProcess, Consumer<String> transport) {
        this(localProcess, messages -> messages.forEach(transport), Reach.ALL);
    }

    private SharedWakeUps(ProcessId localProcess, Consumer<List<String>> transport, Reach reach) {
        this.localProcess = localProcess.toString();
        this.reach = reach;
        this.transport = transport;
    }

    /**
     * Creates wake-ups that may not reach all processes that use the store. They reach no process until
     * {@link #useLinks} is called.
     */
    public static SharedWakeUps partial(ProcessId localProcess) {
        return new SharedWakeUps(localProcess, NO_TRANSPORT, Reach.SOME);
    }

    /**
     * Creates wake-ups for a transport that reaches all processes and that third parties can read. The transport
     * accepts several messages in one call.
     */
    public static SharedWakeUps exposed(ProcessId localProcess, Consumer<List<String>> transport) {
        return new SharedWakeUps(localProcess, transport, Reach.PUBLIC);
    }

    public static SharedWakeUps over(Channel channel, ProcessId localProcess) {
        SharedWakeUps wakeUps = new SharedWakeUps(localProcess, text -> {});
        wakeUps.useLinks(channel);
        Object unused = channel.watch(change -> wakeUps.checkLinks(channel));
        wakeUps.checkLinks(channel);
        return wakeUps;
    }

    private void checkLinks(Channel channel) {
        setReceiving(channel.members().stream().allMatch(member -> member.linked() != null));
    }

    /**
     * Returns whether wake-ups reach all processes. If not, a holder must assume that other processes are waiting, and
     * waiters must poll.
     */
    public boolean reachesAll() {
        return reach != Reach.SOME;
    }

    /**
     * Returns whether a wake-up could reach any other process.
     *
     * @hidden
     */
    @Internal
    public boolean canSend() {
        return !transport.equals(NO_TRANSPORT);
    }

    /**
     * Returns whether third parties can read the transport, in which case a store must encrypt its messages.
     * {@link #free} and {@link #wanted} never encrypt.
     */
    public boolean isExposed() {
        return reach == Reach.PUBLIC;
    }

    /**
     * Registers a function that decrypts a store's messages. An encrypted message must be a single line. The function
     * must return an empty result for any other message, and must not block.
     */
    public void addDecryptor(Function<String, Optional<String>> decryptor) {
        decryptors.add(decryptor);
    }

    /** Switches to sending and receiving over the given channel. */
    public void useLinks(Channel channel) {
        transport = messages -> {
            for (String text : messages) {
                Body body = Body.of(text.getBytes(StandardCharsets.UTF_8));
                for (Member member : channel.members()) {
                    if (member.linked() != null) {
                        channel.send(member.node(), Lane.CONTROL, DESTINATION, body);
                    }
                }
            }
        };
        channel.receive(DESTINATION, (from, body) -> {
            try {
                received(new String(body.bytes(), StandardCharsets.UTF_8));
            } catch (IllegalArgumentException malformed) {
                throw new MalformedMessageException(
                        "A wake-up from " + from + " is malformed: " + malformed.getMessage());
            }
        });
    }

    /**
     * Returns whether the transport currently delivers to this process. If not, a local holder must assume that other
     * processes are waiting.
     */
    public boolean isReceiving() {
        return isReceiving;
    }

    /** Called by the transport to report whether it delivers to this process. The initial value is true. */
    public void setReceiving(boolean value) {
        isReceiving = value;
    }

    /** Notifies all processes that a resource may be free. */
    public void free(Resource resource) {
        send(List.of(text(EVERYBODY, resource)));
    }

    /** Notifies the process that holds a resource that another process is waiting for it. */
    public void wanted(Resource resource, String holder) {
        send(List.of(text(holder, resource)));
    }

    /** Sends messages created by {@link #text}, which may be encrypted. */
    public void send(List<String> messages) {
        if (!messages.isEmpty()) {
            transport.accept(messages);
        }
    }

    /**
     * Handles an incoming message created by {@link #text}, which may be encrypted. Throws
     * {@link IllegalArgumentException} if it is not a valid wake-up.
     */
    public void received(String text) {
        String[] parts = decrypt(text).split("\n", -1);
        if (parts.length != 3) {
            throw new IllegalArgumentException("A wake-up must have 3 lines, but has " + parts.length + ".");
        }
        Resource resource = Resource.of(parts[1], parts[2]);
        if (parts[0].equals(EVERYBODY) || parts[0].equals(localProcess)) {
            notifyLocalListeners(resource);
        }
    }

    private String decrypt(String text) {
        if (text.contains("\n")) {
            return text;
        }
        return decryptors.stream()
                .flatMap(decryptor -> decryptor.apply(text).stream())
                .findFirst()
                .orElse(text);
    }

    /** Notifies only the listeners in this process. */
    public void notifyLocalListeners(Resource resource) {
        listeners.forEach(listener -> listener.accept(resource));
    }

    @Override
    public Subscription subscribe(Consumer<? super Resource> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /**
     * Encodes a wake-up for stores that send it themselves: one line for the receiver or {@link #EVERYBODY} (all
     * processes), and two lines for the resource.
     */
    public static String text(String receiver, Resource resource) {
        return receiver + "\n" + resource.name() + "\n" + resource.key();
    }
}
