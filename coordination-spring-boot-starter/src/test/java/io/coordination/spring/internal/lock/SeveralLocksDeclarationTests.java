package io.coordination.spring.internal.lock;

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
@Tag("integration")
class SeveralLocksDeclarationTests {

    @Test
    void allAnnotationsOfAMethodApply() {
        LockContext.with(Bank.class).run(app -> {
            Bank bank = app.getBean(Bank.class);
            assertThat(bank.withRepeatedAnnotations("b", "a")).containsExactly("account a", "account b");
            assertThat(bank.withRepeatedAnnotations("a", "a")).containsExactly("account a");
            assertThat(bank.withComposedAnnotations("b", "a")).containsExactly("account a", "account b");
            assertThat(bank.withComposedAndDirectAnnotations("a")).containsExactly("account a", "audit ");
            assertThat(bank.withAnnotationComposedOfTwo("b", "a")).containsExactly("account a", "account b");
            assertThat(bank.withRepeatedComposedAnnotations("b", "a")).containsExactly("account a", "account b");
        });
    }

    @Test
    void eachCollectionOrArrayElementIsLocked() {
        LockContext.with(Bank.class).run(app -> {
            Bank bank = app.getBean(Bank.class);
            assertThat(bank.withKeys(List.of(2, 10, 2L))).containsExactly("account 10", "account 2");
            assertThat(bank.withKeys(new long[] {2, 1})).containsExactly("account 1", "account 2");
            assertThat(bank.withKeys(Optional.of(Set.of("b", "B")))).containsExactly("account B", "account b");
            assertThat(bank.withInlineList("b", "a")).containsExactly("account a", "account b");
            assertThat(bank.withProjection(List.of(new Order(2), new Order(1)))).containsExactly("order 1", "order 2");
            assertThat(bank.withOptionalLocks(List.of())).containsExactly("audit ");
        });
    }

    @Test
    void invalidCollectionsAreRejectedBeforeLocking() {
        LockContext.with(Bank.class).run(app -> {
            Bank bank = app.getBean(Bank.class);
            Map<Object, String> expectedMessages = Map.of(
                    Arrays.asList("a", null), "has a null element",
                    List.of("a", " "), "is blank",
                    List.of(List.of("a")), "not a single value",
                    IntStream.rangeClosed(0, 1_000).toArray(), "at most 1000 different resources");
            expectedMessages.forEach((keys, expectedMessage) -> assertThatThrownBy(() -> bank.withKeys(keys))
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

    private static List<String> heldLockNames(DistributedLockManager locks) {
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
        List<String> withRepeatedAnnotations(String from, String to) {
            return heldLockNames(locks);
        }

        @LocksSource
        @LocksTarget
        List<String> withComposedAnnotations(String from, String to) {
            return heldLockNames(locks);
        }

        @WithLock("audit")
        @LocksSource
        List<String> withComposedAndDirectAnnotations(String from) {
            return heldLockNames(locks);
        }

        @LocksBoth
        List<String> withAnnotationComposedOfTwo(String from, String to) {
            return heldLockNames(locks);
        }

        @LocksAccount("#from")
        @LocksAccount("#to")
        List<String> withRepeatedComposedAnnotations(String from, String to) {
            return heldLockNames(locks);
        }

        @WithLock(name = "account", key = "#keys")
        List<String> withKeys(Object keys) {
            return heldLockNames(locks);
        }

        @WithLock(name = "account", key = "{#from, #to}")
        List<String> withInlineList(String from, String to) {
            return heldLockNames(locks);
        }

        @WithLock(name = "order", key = "#orders.![id]")
        List<String> withProjection(List<Order> orders) {
            return heldLockNames(locks);
        }

        @WithLock(name = "account", key = "#keys")
        @WithLock("audit")
        List<String> withOptionalLocks(List<String> keys) {
            return heldLockNames(locks);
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
            return heldLockNames(locks);
        }

        @Override
        @WithLock("branch")
        public List<String> replacedByOne(String from, String to) {
            return heldLockNames(locks);
        }

        @Override
        @LocksSource
        @LocksTarget
        public List<String> replacedByTwo(String from, String to) {
            return heldLockNames(locks);
        }
    }

    static class InvalidDeclarations {
        @WithLock(name = "first", key = "#unknown")
        @WithLock(name = "second", lease = "soon")
        void withInvalidAttributes() {}

        @WithLock("first")
        @WithLock("second")
        @SuppressWarnings("UnusedMethod") // found by the startup validation
        private void privateMethod() {}
    }
}
