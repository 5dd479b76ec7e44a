package io.coordination.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.discovery.Mailbox;
import io.coordination.discovery.Mailbox.Packet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Contract tests for the {@link Mailbox} of a store. They expect no losses, so the store must be healthy. */
public abstract class MailboxContract {

    /** Creates the suite. */
    protected MailboxContract() {}

    /** Returns the mailbox of a further process in the same store. It must be able to receive as soon as it is opened. */
    protected abstract Mailbox mailbox();

    private final class Receiver {
        final Mailbox mailbox = mailbox();
        private final BlockingQueue<String> received = new LinkedBlockingQueue<>();

        Receiver() {
            mailbox.open(received::add);
        }

        List<Packet> packets(List<String> texts) {
            return texts.stream()
                    .map(text -> new Packet(mailbox.address(), text))
                    .toList();
        }

        List<String> take(int count) throws InterruptedException {
            List<String> texts = new ArrayList<>();
            long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
            while (texts.size() < count && System.nanoTime() - deadline < 0) {
                if (received.isEmpty()) {
                    mailbox.poll();
                }
                Optional.ofNullable(received.poll(10, TimeUnit.MILLISECONDS)).ifPresent(texts::add);
            }
            return texts;
        }
    }

    @Test
    void eachProcessHasItsOwnAddress() {
        Mailbox mailbox = mailbox();

        assertThat(mailbox.address())
                .matches("[0-9a-f]{32}")
                .isEqualTo(mailbox.address())
                .isNotEqualTo(mailbox().address());
    }

    @Test
    void packetsOfOneSenderArriveOnceAndInOrder() throws InterruptedException {
        Receiver receiver = new Receiver();
        Mailbox sender = new Receiver().mailbox;
        List<String> texts =
                IntStream.range(0, 600).mapToObj(number -> "packet " + number).toList();

        sender.send(receiver.packets(texts.subList(0, 1)));
        sender.send(receiver.packets(texts.subList(1, 600)));
        assertThat(receiver.take(600)).isEqualTo(texts);

        sender.send(receiver.packets(List.of("last")));
        assertThat(receiver.take(1)).containsExactly("last");
    }

    @Test
    void packetReachesOnlyItsAddress() throws InterruptedException {
        Receiver first = new Receiver();
        Receiver second = new Receiver();

        new Receiver()
                .mailbox.send(List.of(
                        new Packet("0".repeat(32), "for nobody"),
                        new Packet(first.mailbox.address(), "for the first"),
                        new Packet(second.mailbox.address(), "for the second")));

        assertThat(second.take(1)).containsExactly("for the second");
        assertThat(first.take(1)).containsExactly("for the first");
    }

    @Test
    void textArrivesUnchanged() throws InterruptedException {
        Receiver receiver = new Receiver();
        List<String> texts = List.of("x".repeat(Packet.MAXIMUM_LENGTH), "'; -- \"?\\ %s {} ");

        new Receiver().mailbox.send(receiver.packets(texts));

        assertThat(receiver.take(2)).isEqualTo(texts);
    }
}
