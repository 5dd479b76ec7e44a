package io.coordination.spring.internal.jpa;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.lock.Resource;
import io.coordination.spring.internal.jpa.RareMappings.Brand;
import io.coordination.spring.internal.jpa.RareMappings.Licence;
import io.coordination.spring.internal.jpa.RareMappings.Position;
import io.coordination.spring.internal.jpa.RareMappings.Shelf;
import io.coordination.spring.internal.jpa.RareMappings.Shop;
import io.coordination.spring.internal.jpa.RareMappings.Stock;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import org.hibernate.Hibernate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith({Bank.CloseApplications.class, OutputCaptureExtension.class})
@Tag("system")
class RareMappingsTests {

    private final Bank bank = Bank.forDatabase(Database.POSTGRESQL);
    private final Shop savedShop = new Shop();

    @BeforeEach
    void saveShop() {
        savedShop.code = "shop " + Bank.newId();
        savedShop.ownBrand = new Brand();
        addElements(savedShop, 1);
        bank.runOnOtherInstance(other -> {
            other.persist(savedShop);
            Licence licence = new Licence();
            licence.shop = savedShop;
            other.persist(licence);
        });
    }

    private static void addElements(Shop shop, int number) {
        Stock stock = new Stock();
        stock.id.shop = shop;
        stock.id.article = number;
        shop.stocks.add(stock);
        shop.shelves.add(new Shelf());
        shop.brands.add(new Brand());
        shop.doors.add("door " + number);
        shop.tills.add(new Position(number, number));
    }

    private static List<Collection<?>> collectionsOf(Shop shop) {
        return List.of(shop.stocks, shop.shelves, shop.brands, shop.doors, shop.tills);
    }

    private Licence loadLicence() {
        Licence licence = bank.entityManager.find(Licence.class, savedShop.id);
        collectionsOf(licence.shop).forEach(Hibernate::initialize);
        return licence;
    }

    @Test
    void unchangedEntitiesAreNotModified(CapturedOutput log) throws Exception {
        bank.runInRequest(() -> {
            Shop shop = loadLicence().shop;
            Position till = shop.tills.iterator().next();
            Instant updated = shop.updated;
            bank.locks.run(Resource.named("shop"), lease -> {});
            assertThat(shop.tills.iterator().next()).isSameAs(till);
            assertThat(shop.updated).isSameAs(updated);
            assertThat(shop.stocks.get(0).id.shop).isSameAs(shop);
        });
        assertThat(log).doesNotContain("may read stale data");
    }

    @Test
    void allAttributesAreRefreshedAndCanBeChanged(CapturedOutput log) throws Exception {
        bank.runInRequest(() -> {
            Licence licence = loadLicence();
            Shop shop = licence.shop;
            bank.runOnOtherInstance(other -> {
                Shop current = other.find(Shop.class, savedShop.id);
                current.sales = 10;
                current.code += " renamed";
                current.logo = new byte[] {2};
                current.hours.opens = 8;
                current.position = new Position(3, 4);
                current.ownBrand = new Brand();
                current.shelves.get(0).boxes = 10;
                current.stocks.get(0).pieces = 10;
                addElements(current, 2);
                other.remove(other.find(Licence.class, savedShop.id));
            });
            bank.service.runLocked(savedShop.id, () -> {
                assertThat(List.of(shop.doubled, (int) shop.logo[0], shop.hours.opens, shop.position.x()))
                        .containsExactly(20, 2, 8, 3);
                assertThat(shop.code).endsWith("renamed");
                assertThat(shop.ownBrand.id).isNotEqualTo(savedShop.ownBrand.id);
                assertThat(collectionsOf(shop)).allMatch(collection -> collection.size() == 2);
                assertThat(shop.stocks).allMatch(stock -> stock.id.shop == shop);
                assertThat(bank.entityManager.find(Licence.class, savedShop.id)).isNull();
                shop.sales++;
                shop.shelves.get(0).boxes++;
                shop.stocks.forEach(stock -> stock.pieces++);
                addElements(shop, 3);
            });
            bank.service.runLocked(savedShop.id, () -> {});
        });
        bank.runOnOtherInstance(other -> {
            Shop shop = other.find(Shop.class, savedShop.id);
            assertThat(List.of(shop.sales, shop.shelves.get(0).boxes)).containsOnly(11);
            assertThat(shop.stocks).extracting(stock -> stock.pieces).containsOnly(11, 1, 0);
            assertThat(collectionsOf(shop)).allMatch(collection -> collection.size() == 3);
            assertThat(shop.floors).containsExactly(1);
        });
        assertThat(log).doesNotContain("may read stale data");
    }
}
