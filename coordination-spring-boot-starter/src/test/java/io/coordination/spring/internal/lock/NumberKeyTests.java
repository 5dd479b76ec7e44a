package io.coordination.spring.internal.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.WithLock;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Resource;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.springframework.core.convert.support.DefaultConversionService;

class NumberKeyTests {

    @Test
    void equalNumbersHaveTheSameKey() {
        run(service -> {
            assertKey(
                    service,
                    "1.5",
                    decimal("1.5"),
                    decimal("1.50"),
                    1.5,
                    1.5f,
                    Optional.of(decimal("1.500")),
                    new PriceEntity(decimal("1.50")));
            assertKey(
                    service,
                    "100",
                    decimal("1E+2"),
                    decimal("100.00"),
                    100,
                    100L,
                    100.0,
                    100f,
                    BigInteger.valueOf(100));
            assertKey(service, "0", decimal("0.00"), decimal("0E+7"), 0.0, -0.0, -0f, 0);
            assertKey(service, "-0.1", decimal("-0.10"), -0.1, -0.1f);
            assertKey(service, "0.0001", decimal("0.00010"), 1e-4);
            assertKey(service, "1.5E-9", decimal("1.50E-9"), 1.5e-9);
            assertKey(
                    service,
                    "2" + "0".repeat(23),
                    decimal("2E+23"),
                    Double.parseDouble("2E23"),
                    new BigInteger("2" + "0".repeat(23)));
            assertKey(service, "NaN", Double.NaN, Float.NaN);
            assertKey(service, "0.30000000000000004", 0.1 + 0.2);
            assertKey(service, "1.50", "1.50");
        });
    }

    @Test
    void hugeExponentProducesShortKey() {
        run(service -> {
            assertKey(service, "1.5E+999999999", decimal("1.5E+999999999"), decimal("150E+999999997"));
            assertKey(service, "1E-999999999", decimal("1E-999999999"), decimal("1.00E-999999999"));
            assertKey(
                    service,
                    "1.0E+2147483649",
                    new BigDecimal(BigInteger.TEN, Integer.MIN_VALUE),
                    new BigDecimal(BigInteger.valueOf(100), Integer.MIN_VALUE + 1));
        });
    }

    @Test
    void nestedNumbersAreFormattedTheSameWay() {
        run(service -> {
            BigDecimal price = decimal("1.50");
            assertKey(service, "Offer[value=1.5]", new Offer(price), new Offer(1.5));
            assertKey(service, "Offer[value=[1.5, 2]]", new Offer(List.of(price, 2.0)), new Offer(Set.of(price, 2)));
            assertKey(service, "Offer[value=Optional[1.5]]", new Offer(Optional.of(price)));
            assertKey(service, "Offer[value={1.5=Offer[value=2]}]", new Offer(Map.of(price, new Offer(2.0))));
            assertThat(service.keys(List.of(price, 1.5, decimal("1.5")))).containsExactly("1.5");
            assertThat(service.concatenatedKey(List.of(price, 2.0, "x"))).isEqualTo("at 1.5,2,x");
            assertThat(service.concatenatedKey(new double[] {1, 2.5})).isEqualTo("at 1,2.5");
        });
    }

    @Test
    void customConverterTakesPrecedenceForRecord() {
        var conversionService = new DefaultConversionService();
        conversionService.addConverter(Offer.class, String.class, offer -> "converted");
        LockContext.with(PriceService.class)
                .withInitializer(app -> app.getBeanFactory().setConversionService(conversionService))
                .run(app -> {
                    PriceService service = app.getBean(PriceService.class);
                    assertThat(service.keys(List.of(new Offer(decimal("1.5")), new Offer(decimal("1.50")))))
                            .containsExactly("converted");
                });
    }

    private static void assertKey(PriceService service, String key, Object... values) {
        for (Object value : values) {
            assertThat(service.keys(value)).as("%s", value).containsExactly(key);
            assertThat(service.concatenatedKey(value)).as("%s", value).isEqualTo("at " + key);
        }
    }

    private static BigDecimal decimal(String text) {
        return new BigDecimal(text);
    }

    private static void run(Consumer<PriceService> assertions) {
        LockContext.with(PriceService.class).run(app -> assertions.accept(app.getBean(PriceService.class)));
    }

    record Offer(Object value) {}

    record PriceEntity(@LockKeyTests.Id BigDecimal price) {}

    static class PriceService {
        private final DistributedLockManager locks;

        PriceService(DistributedLockManager locks) {
            this.locks = locks;
        }

        @WithLock(name = "price", key = "#value")
        List<String> keys(Object value) {
            return locks.current().orElseThrow().byResource().keySet().stream()
                    .map(Resource::key)
                    .toList();
        }

        @WithLock(name = "price", key = "'at ' + #value")
        String concatenatedKey(Object value) {
            return locks.current().orElseThrow().resource().key();
        }
    }
}
