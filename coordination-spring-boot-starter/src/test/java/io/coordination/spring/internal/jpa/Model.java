package io.coordination.spring.internal.jpa;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Cacheable;
import jakarta.persistence.CascadeType;
import jakarta.persistence.CollectionTable;
import jakarta.persistence.Convert;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.Lob;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OneToOne;
import jakarta.persistence.OrderBy;
import jakarta.persistence.OrderColumn;
import jakarta.persistence.PostLoad;
import jakarta.persistence.PreUpdate;
import jakarta.persistence.Version;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hibernate.annotations.Filter;
import org.hibernate.annotations.FilterDef;
import org.hibernate.annotations.ParamDef;

/** Entities with common kinds of mapping. */
@SuppressWarnings("NullAway") // Hibernate sets the fields
final class Model {

    static final List<Class<?>> TYPES = List.of(
            Wallet.class, Payment.class, Customer.class, Card.class, Rate.class, Seat.class, Box.class, Audited.class);

    private Model() {}

    @Entity(name = "Wallet")
    @FilterDef(name = "large", parameters = @ParamDef(name = "least", type = Integer.class))
    static class Wallet {
        @Id
        long id;

        int balance;

        @Embedded
        Address address;

        @Convert(converter = NoteConverter.class)
        Note note;

        @ManyToOne(fetch = FetchType.LAZY)
        Customer customer;

        @OneToOne(mappedBy = "wallet", cascade = CascadeType.ALL)
        Card card;

        @OneToMany(mappedBy = "wallet", cascade = CascadeType.ALL, orphanRemoval = true)
        @OrderBy("amount")
        @Filter(name = "large", condition = "amount >= :least")
        List<Payment> payments = new ArrayList<>();

        @ElementCollection
        @CollectionTable(name = "tags")
        Set<String> tags = new HashSet<>();

        @ElementCollection
        @CollectionTable(name = "limits")
        Map<String, Integer> limits = new HashMap<>();

        @ElementCollection
        @CollectionTable(name = "steps")
        @OrderColumn
        @Convert(converter = StepConverter.class)
        List<Step> steps = new ArrayList<>();
    }

    @Embeddable
    static class Address {
        String city;

        @ElementCollection
        @CollectionTable(name = "phones")
        List<String> phones = new ArrayList<>();
    }

    /** A mutable value that does not implement {@code equals}. */
    static class Note {
        String text;
    }

    static class NoteConverter implements AttributeConverter<Note, String> {
        @Override
        public String convertToDatabaseColumn(Note note) {
            return note == null ? null : note.text;
        }

        @Override
        public Note convertToEntityAttribute(String text) {
            if (text == null) {
                return null;
            }
            Note note = new Note();
            note.text = text;
            return note;
        }
    }

    /** A value that is not serializable. */
    record Step(String name) {}

    static class StepConverter implements AttributeConverter<Step, String> {
        @Override
        public String convertToDatabaseColumn(Step step) {
            return step == null ? null : step.name();
        }

        @Override
        public Step convertToEntityAttribute(String name) {
            return name == null ? null : new Step(name);
        }
    }

    @Entity(name = "Payment")
    static class Payment {
        @Id
        long id;

        int amount;

        @ManyToOne(fetch = FetchType.LAZY)
        Wallet wallet;

        int amount() {
            return amount;
        }
    }

    @Entity(name = "Customer")
    static class Customer {
        @Id
        long id;

        @Version
        int version;

        String name;

        @Lob
        String biography;

        @ElementCollection
        @CollectionTable(name = "roles")
        Set<String> roles = new HashSet<>();

        String name() {
            return name;
        }
    }

    @Entity(name = "Card")
    static class Card {
        @Id
        long id;

        @OneToOne
        Wallet wallet;
    }

    @Entity(name = "Rate")
    @Cacheable
    static class Rate {
        @Id
        long id;

        int percent;
    }

    record SeatId(long hall, int place) implements Serializable {}

    @Entity(name = "Seat")
    @IdClass(SeatId.class)
    @Inheritance(strategy = InheritanceType.JOINED)
    static class Seat {
        @Id
        long hall;

        @Id
        int place;

        int price;
    }

    @Entity(name = "Box")
    static class Box extends Seat {
        int chairs;
    }

    /** An entity whose lifecycle callbacks call back into the test. */
    @Entity(name = "Audited")
    static class Audited {
        static final ThreadLocal<Runnable> LISTENER = ThreadLocal.withInitial(() -> () -> {});

        @Id
        long id;

        int visits;

        @PostLoad
        @PreUpdate
        void audit() {
            LISTENER.get().run();
        }
    }
}
