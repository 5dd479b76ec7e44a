package io.coordination.discovery;

import io.coordination.channel.Contact;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the details that this process registers, and reads those of others: version, public key, mailbox and addresses. */
final class Contacts {
    private static final Logger log = LoggerFactory.getLogger("io.coordination.discovery");
    private static final String VERSION = "1";
    private static final int FIRST_ADDRESS = 3;

    final String ownDetails;
    private final LinkKeys keys = new LinkKeys();
    private final DirectTransport direct;

    /** By their details, as agreeing on a secret takes time. */
    private final Map<String, Optional<Contact>> known = new HashMap<>();

    Contacts(String mailbox, DirectTransport direct) {
        this.direct = direct;
        this.ownDetails = Stream.concat(
                        Stream.of(VERSION, keys.publicKey(), mailbox),
                        direct.addresses().stream().map(URI::toASCIIString))
                .collect(Collectors.joining(" "));
    }

    List<Contact> of(Collection<Registry.Entry> entries) {
        known.keySet().retainAll(entries.stream().map(Registry.Entry::details).collect(Collectors.toSet()));
        return entries.stream()
                .flatMap(entry -> known.computeIfAbsent(entry.details(), details -> read(entry)).stream())
                .toList();
    }

    private Optional<Contact> read(Registry.Entry entry) {
        try {
            List<String> words = List.of(entry.details().split(" "));
            if (words.size() < FIRST_ADDRESS || !words.get(0).equals(VERSION)) {
                throw new IllegalArgumentException("It is not of version " + VERSION + ".");
            }
            List<URI> addresses = new ArrayList<>(direct.toDial(
                    words.stream().skip(FIRST_ADDRESS).map(URI::create).toList()));
            addresses.add(URI.create(Contact.STORE + ":" + words.get(2)));
            return Optional.of(new Contact(entry.process(), addresses, keys.secretWith(words.get(1))));
        } catch (GeneralSecurityException | IllegalArgumentException unreadable) {
            log.warn(
                    "There is no link with {}, as its registration cannot be read. Update one release after another. {}",
                    entry.process(),
                    unreadable.toString());
            return Optional.empty();
        }
    }
}
