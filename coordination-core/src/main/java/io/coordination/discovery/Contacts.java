package io.coordination.discovery;

import io.coordination.ProcessId;
import io.coordination.channel.Contact;
import io.coordination.channel.Encryption;
import io.coordination.channel.Secret;
import io.coordination.runtime.LogText;
import io.coordination.runtime.SecureNonces;
import io.coordination.tls.ProcessKey;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds this process's keys, and determines from another process's registration where to connect and how to encrypt the
 * link.
 */
final class Contacts {
    private static final Logger log = LoggerFactory.getLogger("io.coordination.discovery");

    private record Registration(ProcessId process, String details) {}

    final String ownDetails;
    final List<URI> ownAddresses;
    private final ProcessKey key;
    private final DirectTransport directTransport;
    private final LinkSecurity security;

    /** The contacts by registration, cached because creating a contact is expensive. */
    private final Map<Registration, Contact> cache = new HashMap<>();

    Contacts(ProcessKey key, String mailbox, DirectTransport directTransport, LinkSecurity security) {
        this.key = key;
        this.directTransport = directTransport;
        this.security = security;
        ownAddresses = directTransport.addresses();
        ownDetails = new RegistrationDetails(key.fingerprint(), mailbox, ownAddresses).toText();
    }

    List<Contact> resolve(Collection<Registry.Entry> entries) {
        List<Registration> registrations = entries.stream()
                .map(entry -> new Registration(entry.process(), entry.details()))
                .toList();
        cache.keySet().retainAll(Set.copyOf(registrations));
        return registrations.stream()
                .map(registration -> cache.computeIfAbsent(registration, this::read))
                .toList();
    }

    private Contact read(Registration registration) {
        ProcessId process = registration.process();
        try {
            return createContact(process, RegistrationDetails.parse(registration.details()));
        } catch (GeneralSecurityException | RuntimeException unusable) {
            return createUnlinkableContact(
                    process,
                    "the registration of " + process + " cannot be used. Update one release at a time. " + unusable);
        }
    }

    private Contact createContact(ProcessId process, RegistrationDetails details) throws GeneralSecurityException {
        String fingerprint = details.fingerprint();
        // Including both keys prevents a man in the middle from relaying the proofs of the operator's secret
        String keys = Stream.of(key.fingerprint(), fingerprint).sorted().collect(Collectors.joining(" "));
        Secret secret = Secret.of(keys + " " + Objects.requireNonNullElse(security.secret(), ""));
        Encryption tls = new Encryption.Tls(key.forPeer(fingerprint, security.sslEngineFactory()));
        List<URI> addresses = new ArrayList<>(directTransport.toDial(details.addresses()));
        addresses.add(details.addressInStore());
        return new Contact(process, addresses, secret, tls);
    }

    /**
     * Returns a contact that can never link, so that the health indicator and the dashboard still show the instance.
     * Its secret is random.
     */
    private static Contact createUnlinkableContact(ProcessId process, String problem) {
        String reason = LogText.of(problem);
        log.warn("Cannot establish a link: {}", reason);
        return new Contact(process, List.of(), Secret.of(new SecureNonces().get()), new Encryption.Impossible(reason));
    }
}
