package io.coordination.spring.internal.jpa;

import jakarta.persistence.CascadeType;
import jakarta.persistence.CollectionTable;
import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Embedded;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.MapsId;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OneToOne;
import jakarta.persistence.OrderColumn;
import jakarta.persistence.SecondaryTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.hibernate.annotations.Formula;
import org.hibernate.annotations.Immutable;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.annotations.NaturalId;
import org.hibernate.annotations.SoftDelete;
import org.hibernate.annotations.SortNatural;
import org.hibernate.annotations.UpdateTimestamp;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.descriptor.WrapperOptions;
import org.hibernate.type.descriptor.java.JavaType;
import org.hibernate.type.format.FormatMapper;
import tools.jackson.databind.json.JsonMapper;

/** Entities with mappings that Hibernate treats in special ways. */
@SuppressWarnings("NullAway") // Hibernate sets the fields
final class RareMappings {

    static final List<Class<?>> TYPES = List.of(Shop.class, Shelf.class, Brand.class, Stock.class, Licence.class);

    private RareMappings() {}

    @Entity(name = "Shop")
    @SecondaryTable(name = "shop_details")
    static class Shop {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;

        int sales;

        @NaturalId(mutable = true)
        String code;

        @Formula("sales * 2")
        int doubled;

        @Column(table = "shop_details")
        byte[] logo = {1};

        @UpdateTimestamp
        Instant updated;

        @JdbcTypeCode(SqlTypes.JSON)
        Hours hours = new Hours();

        @Embedded
        Position position = new Position(1, 2);

        @OneToMany(cascade = CascadeType.ALL, orphanRemoval = true)
        @JoinColumn(name = "shop", nullable = false)
        @OrderColumn
        List<Shelf> shelves = new ArrayList<>();

        @ManyToMany(fetch = FetchType.EAGER, cascade = CascadeType.PERSIST)
        Set<Brand> brands = new HashSet<>();

        @ManyToOne(cascade = CascadeType.PERSIST)
        @JoinColumn(name = "own_brand", referencedColumnName = "name")
        Brand ownBrand;

        @OneToMany(mappedBy = "id.shop", cascade = CascadeType.ALL)
        List<Stock> stocks = new ArrayList<>();

        @ElementCollection
        @CollectionTable(name = "doors")
        @SortNatural
        SortedSet<String> doors = new TreeSet<>();

        @ElementCollection
        @CollectionTable(name = "tills")
        Set<Position> tills = new HashSet<>();

        @ElementCollection
        @CollectionTable(name = "floors")
        @OrderColumn
        int[] floors = {1};
    }

    /** A JSON mapper, because Hibernate 7.2 does not detect Jackson 3. */
    static class JsonFormatMapper implements FormatMapper {
        @Override
        public <T> T fromString(CharSequence text, JavaType<T> type, WrapperOptions options) {
            return JsonMapper.shared().readValue(text.toString(), type.getJavaTypeClass());
        }

        @Override
        public <T> String toString(T value, JavaType<T> type, WrapperOptions options) {
            return JsonMapper.shared().writeValueAsString(value);
        }
    }

    /** Opening hours: a JSON value that does not implement {@code equals}. */
    public static class Hours {
        public int opens;
    }

    @Embeddable
    record Position(int x, int y) {}

    @Entity(name = "Shelf")
    static class Shelf {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;

        int boxes;
    }

    @Entity(name = "Brand")
    @Immutable
    static class Brand {
        @Id
        long id = Bank.newId();

        @Column(unique = true)
        String name = "brand " + id;
    }

    @Embeddable
    static class StockId {
        @ManyToOne(fetch = FetchType.LAZY)
        Shop shop;

        long article;

        @Override
        public boolean equals(Object other) {
            return other instanceof StockId id && id.article == article;
        }

        @Override
        public int hashCode() {
            return Long.hashCode(article);
        }
    }

    @Entity(name = "Stock")
    static class Stock {
        @EmbeddedId
        StockId id = new StockId();

        int pieces;
    }

    @Entity(name = "Licence")
    @SoftDelete
    static class Licence {
        @Id
        Long id;

        @MapsId
        @OneToOne
        Shop shop;

        int years;
    }
}
