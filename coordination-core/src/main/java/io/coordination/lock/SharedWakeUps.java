package io.coordination.lock;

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
 * Wake-ups between processes, for stores that send none. They travel as short texts over links, a database or Redis.
 *
 * <p>Threads: any. Blocking: as the carrier does.
 */
public final class SharedWakeUps implements WakeUps {

    /** The destination of wake-ups that travel over links. */
    public static final Destination DESTINATION = new Destination("wake-ups");

    /** The receiver of a wake-up that says that a resource may be free. */
    public static final String EVERYBODY = "";

    /** The processes that a carrier reaches. */
    private enum Reach {
        SOME,
        ALL,
        OUTSIDERS_TOO
    }

    private final String self;
    private final Reach reach;
    private volatile Consumer<List<String>> carrier;
    private volatile boolean isReceiving = true;
    private final List<Consumer<? super Resource>> listeners = new CopyOnWriteArrayList<>();
    private final List<Function<String, Optional<String>>> decryptions = new CopyOnWriteArrayList<>();

    /** The carrier takes a text for all processes, with or without this one, and may lose it. */
    public SharedWakeUps(ProcessId self, Consumer<String> carrier) {
        this(self, texts -> texts.forEach(carrier), Reach.ALL);
    }

    private SharedWakeUps(ProcessId self, Consumer<List<String>> carrier, Reach reach) {
        this.self = self.toString();
        this.reach = reach;
        this.carrier = carrier;
    }

    /** Wake-ups that may not reach all processes of the store. They reach none before {@link #useLinks}. */
    public static SharedWakeUps partial(ProcessId self) {
        return new SharedWakeUps(self, texts -> {}, Reach.SOME);
    }

    /** As the constructor, with a carrier that outsiders can read. It takes several texts in one call. */
    public static SharedWakeUps exposed(ProcessId self, Consumer<List<String>> carrier) {
        return new SharedWakeUps(self, carrier, Reach.OUTSIDERS_TOO);
    }

    public static SharedWakeUps over(Channel channel, ProcessId self) {
        SharedWakeUps wakeUps = new SharedWakeUps(self, text -> {});
        wakeUps.useLinks(channel);
        return wakeUps;
    }

    /** If false, a holder must assume that other processes wait, and waiters must poll. */
    public boolean reachesAll() {
        return reach != Reach.SOME;
    }

    /** If true, outsiders can read the carrier, so a store must encrypt its texts. {@link #free} and {@link #wanted} never encrypt. */
    public boolean isExposed() {
        return reach == Reach.OUTSIDERS_TOO;
    }

    /** Receives the encrypted texts of a store from now on. They must have one line. The function returns empty for any other text, and does not block. */
    public void addDecryption(Function<String, Optional<String>> decryption) {
        decryptions.add(decryption);
    }

    /** Sends and receives over this channel from now on. */
    public void useLinks(Channel channel) {
        carrier = texts -> {
            for (String text : texts) {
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
                        "A wake-up of " + from + " is malformed: " + malformed.getMessage());
            }
        });
    }

    /** If false, the carrier does not deliver to this process at present, so a holder here must assume that other processes wait. */
    public boolean isReceiving() {
        return isReceiving;
    }

    /** The carrier reports here whether it delivers to this process. It is expected to at first. */
    public void setReceiving(boolean value) {
        isReceiving = value;
    }

    /** Tells all processes that a resource may be free. */
    public void free(Resource resource) {
        send(List.of(text(EVERYBODY, resource)));
    }

    /** Tells the process that holds a resource that another process wants it. */
    public void wanted(Resource resource, String holder) {
        send(List.of(text(holder, resource)));
    }

    /** Sends texts that {@link #text} has made, encrypted or not. */
    public void send(List<String> texts) {
        if (!texts.isEmpty()) {
            carrier.accept(texts);
        }
    }

    /** Receives a text that {@link #text} has made, encrypted or not. Throws {@link IllegalArgumentException} if it is no wake-up. */
    public void received(String text) {
        String[] parts = decrypted(text).split("\n", -1);
        if (parts.length != 3) {
            throw new IllegalArgumentException("It has " + parts.length + " lines, and not 3.");
        }
        Resource resource = Resource.of(parts[1], parts[2]);
        if (parts[0].equals(EVERYBODY) || parts[0].equals(self)) {
            mayBeFree(resource);
        }
    }

    private String decrypted(String text) {
        if (text.contains("\n")) {
            return text;
        }
        return decryptions.stream()
                .flatMap(decryption -> decryption.apply(text).stream())
                .findFirst()
                .orElse(text);
    }

    /** Tells only the listeners in this process. */
    void mayBeFree(Resource resource) {
        listeners.forEach(listener -> listener.accept(resource));
    }

    @Override
    public Subscription subscribe(Consumer<? super Resource> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** A wake-up as text, for stores that send it themselves: a line for the receiver, or {@link #EVERYBODY}, and two for the resource. */
    public static String text(String to, Resource resource) {
        return to + "\n" + resource.name() + "\n" + resource.key();
    }
}
