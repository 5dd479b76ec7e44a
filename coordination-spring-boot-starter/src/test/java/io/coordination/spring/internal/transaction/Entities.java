package io.coordination.spring.internal.transaction;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import jakarta.persistence.CollectionTable;
import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.MappedSuperclass;
import jakarta.persistence.PostPersist;
import jakarta.persistence.Transient;
import jakarta.persistence.Version;
import java.util.HashSet;
import java.util.Set;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;

/** The entities of a {@link Shop}. */
public final class Entities {

    static final PersistenceManagedTypes TYPES = PersistenceManagedTypes.of(
            Counters.class.getName(), Account.class.getName(), Card.class.getName(), Report.class.getName());

    private Entities() {}

    @JsonAutoDetect(fieldVisibility = JsonAutoDetect.Visibility.ANY)
    @MappedSuperclass
    public static class Counters {
        @Id
        public long id;

        public int balance;
        public int visits;
    }

    @Entity(name = "account")
    public static class Account extends Counters {
        @ElementCollection
        @CollectionTable(name = "tag", joinColumns = @JoinColumn(name = "account"))
        @Column(name = "name")
        public Set<Integer> tags = new HashSet<>();

        @Transient
        Runnable whenInserted = () -> {};

        @PostPersist
        void announce() {
            whenInserted.run();
        }
    }

    @Entity(name = "card")
    public static class Card extends Counters {
        @Version
        public int version;
    }

    /** The result class of a native query. It has no table. */
    @Entity(name = "report")
    public static class Report {
        @Id
        long id;

        int total;
    }
}
