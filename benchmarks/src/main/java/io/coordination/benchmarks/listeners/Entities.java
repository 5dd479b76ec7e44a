package io.coordination.benchmarks.listeners;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import org.springframework.boot.persistence.autoconfigure.EntityScan;
import org.springframework.orm.jpa.SharedEntityManagerCreator;

/** Writes orders and shipments as JPA entities, in the applications that have this bean. */
@EntityScan(basePackageClasses = Entities.class)
final class Entities {

    @Entity(name = "orders")
    static class OrderRow {
        @Id
        long id;

        String address = "1 Main Street";
    }

    @Entity(name = "shipment")
    static class ShipmentRow {
        @Id
        long orderId;

        String address = "unknown";
    }

    private final EntityManager entityManager;

    Entities(EntityManagerFactory factory) {
        entityManager = SharedEntityManagerCreator.createSharedEntityManager(factory);
    }

    void persistOrder(long id) {
        OrderRow row = new OrderRow();
        row.id = id;
        entityManager.persist(row);
    }

    void persistShipment(Order order) {
        ShipmentRow row = new ShipmentRow();
        row.orderId = order.id();
        entityManager.persist(row);
    }
}
