package io.coordination.store;

import io.coordination.channel.Channel;
import io.coordination.discovery.Mailbox;
import io.coordination.discovery.NodeIdReservations;
import io.coordination.discovery.Registry;

/** The parts of a store through which instances find each other, choose their node ids, and link. Each method may be called several times, and must return the same object. */
public interface StoreDiscovery {

    /** {@return the registry of running instances} */
    Registry registry();

    /** {@return the reservations of node ids} */
    NodeIdReservations reservations();

    /** {@return the mailbox of this process} It carries the links that cannot be direct. */
    Mailbox mailbox();

    /** Receives the links between the instances before they open, for example to send wake-ups over them. */
    default void useLinks(Channel links) {}

    /** {@return the given parts} */
    static StoreDiscovery of(Registry registry, NodeIdReservations reservations, Mailbox mailbox) {
        record Parts(Registry registry, NodeIdReservations reservations, Mailbox mailbox) implements StoreDiscovery {}
        return new Parts(registry, reservations, mailbox);
    }
}
