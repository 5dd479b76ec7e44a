package io.coordination.spring.method;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coordination.annotation.WithLock;
import io.coordination.lock.DistributedLockManager;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.core.annotation.AliasFor;

/** Tests the ways to declare several locks, and the resources that a call locks as a result. */
@Tag("aop")
class SeveralLocksDeclarationTests {

    @Test
    void allAnnotationsOfAMethodApply() {
        LockContext.with(Bank.class).run(app -> {
            Bank bank = app.getBean(Bank.class);
            assertThat(bank.repeated("b", "a")).containsExactly("account a", "account b");
            assertThat(bank.repeated("a", "a")).containsExactly("account a");
            assertThat(bank.composed("b", "a")).containsExactly("account a", "account b");
            assertThat(bank.composedAndDirect("a")).containsExactly("account a", "audit ");
            assertThat(bank.composedOfTwo("b", "a")).containsExactly("account a", "account b");
            assertThat(bank.repeatedComposed("b", "a")).containsExactly("account a", "account b");
        });
    }

    @Test
    void eachElementOfACollectionOrArrayIsALock() {
        LockContext.with(Bank.class).run(app -> {
            Bank bank = app.getBean(Bank.class);
            assertThat(bank.withKeys(List.of(2, 10, 2L))).containsExactly("account 10", "account 2");
            assertThat(bank.withKeys(new long[] {2, 1})).containsExactly("account 1", "account 2");
            assertThat(bank.withKeys(Optional.of(Set.of("b", "B")))).containsExactly("account B", "account b");
            assertThat(bank.inline("b", "a")).containsExactly("account a", "account b");
            assertThat(bank.projected(List.of(new Order(2), new Order(1)))).containsExactly("order 1", "order 2");
            assertThat(bank.withOptionalLocks(List.of())).containsExactly("audit ");
        });
    }

    @Test
    void invalidCollectionsAreRejectedBeforeLocking() {
        LockContext.with(Bank.class).run(app -> {
            Bank bank = app.getBean(Bank.class);
            Map<Object, String> refusals = Map.of(
                    List.of(), "has no elements for this call of",
                    Arrays.asList("a", null), "has a null element",
                    List.of("a", " "), "is blank",
                    List.of(List.of("a")), "not a single value",
                    IntStream.rangeClosed(0, 1_000).toArray(), "at most 1000 different resources");
            refusals.forEach((keys, expectedMessage) -> assertThatThrownBy(() -> bank.withKeys(keys))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining(expectedMessage));
            assertThat(app.getBean(DistributedLockManager.class).locks()).isEmpty();
        });
    }

    @Test
    void nearestDeclarationReplacesInheritedDeclarations() {
        LockContext.with(Branch.class).run(app -> {
            Transfers branch = app.getBean(Transfers.class);
            assertThat(branch.inherited("b", "a")).containsExactly("account a", "account b");
            assertThat(branch.replacedByOne("b", "a")).containsExactly("branch ");
            assertThat(branch.replacedByTwo("b", "a")).containsExactly("account a", "account b");
        });
    }

    @Test
    void startupValidatesEachAnnotation() {
        LockContext.with(InvalidDeclarations.class)
                .run(app -> assertThat(app)
                        .getFailure()
                        .hasMessageContainingAll("#unknown", "\"soon\" is not a duration", "private method"));
    }

    record Order(long id) {}

    @Retention(RetentionPolicy.RUNTIME)
    @WithLock(name = "account", key = "#from")
    @interface LocksSource {}

    @Retention(RetentionPolicy.RUNTIME)
    @WithLock(name = "account", key = "#to")
    @interface LocksTarget {}

    @Retention(RetentionPolicy.RUNTIME)
    @WithLock(name = "account", key = "#from")
    @WithLock(name = "account", key = "#to")
    @interface LocksBoth {}

    @Retention(RetentionPolicy.RUNTIME)
    @Repeatable(LocksAccounts.class)
    @WithLock(name = "account")
    @interface LocksAccount {
        @AliasFor(annotation = WithLock.class, attribute = "key")
        String value();
    }

    @Retention(RetentionPolicy.RUNTIME)
    @interface LocksAccounts {
        LocksAccount[] value();
    }

    private static List<String> held(DistributedLockManager locks) {
        return locks.current().orElseThrow().byResource().keySet().stream()
                .map(resource -> resource.name() + " " + resource.key())
                .toList();
    }

    static class Bank {
        private final DistributedLockManager locks;

        Bank(DistributedLockManager locks) {
            this.locks = locks;
        }

        @WithLock(name = "account", key = "#from")
        @WithLock(name = "account", key = "#to")
        List<String> repeated(String from, String to) {
            return held(locks);
        }

        @LocksSource
        @LocksTarget
        List<String> composed(String from, String to) {
            return held(locks);
        }

        @WithLock("audit")
        @LocksSource
        List<String> composedAndDirect(String from) {
            return held(locks);
        }

        @LocksBoth
        List<String> composedOfTwo(String from, String to) {
            return held(locks);
        }

        @LocksAccount("#from")
        @LocksAccount("#to")
        List<String> repeatedComposed(String from, String to) {
            return held(locks);
        }

        @WithLock(name = "account", key = "#keys")
        List<String> withKeys(Object keys) {
            return held(locks);
        }

        @WithLock(name = "account", key = "{#from, #to}")
        List<String> inline(String from, String to) {
            return held(locks);
        }

        @WithLock(name = "order", key = "#orders.![id]")
        List<String> projected(List<Order> orders) {
            return held(locks);
        }

        @WithLock(name = "account", key = "#keys")
        @WithLock("audit")
        List<String> withOptionalLocks(List<String> keys) {
            return held(locks);
        }
    }

    interface Transfers {
        @WithLock(name = "account", key = "#from")
        @WithLock(name = "account", key = "#to")
        List<String> inherited(String from, String to);

        @WithLock(name = "account", key = "#from")
        @WithLock(name = "account", key = "#to")
        List<String> replacedByOne(String from, String to);

        @WithLock("all")
        List<String> replacedByTwo(String from, String to);
    }

    static class Branch implements Transfers {
        private final DistributedLockManager locks;

        Branch(DistributedLockManager locks) {
            this.locks = locks;
        }

        @Override
        public List<String> inherited(String from, String to) {
            return held(locks);
        }

        @Override
        @WithLock("branch")
        public List<String> replacedByOne(String from, String to) {
            return held(locks);
        }

        @Override
        @LocksSource
        @LocksTarget
        public List<String> replacedByTwo(String from, String to) {
            return held(locks);
        }
    }

    static class InvalidDeclarations {
        @WithLock(name = "first", key = "#unknown")
        @WithLock(name = "second", lease = "soon")
        void twoMistakes() {}

        @WithLock("first")
        @WithLock("second")
        @SuppressWarnings("UnusedMethod") // found by the startup validation
        private void hidden() {}
    }
}
