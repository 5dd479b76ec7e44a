package io.coordination.stack.shop;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.causal.PayloadCodec;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.messaging.handler.annotation.MessageMapping;
import org.springframework.messaging.handler.annotation.SendTo;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Exposes the shop to the tests. Responds with "busy" if a lock cannot be acquired. */
@RestController
record ShopController(
        Shop shop,
        DistributedLockManager locks,
        CrossInstanceSynchronizer messages,
        PayloadCodec codec,
        LockProvider shedLock,
        LockRegistry registry) {

    private static final String BUSY = "busy";
    private static final String DONE = "done";

    @GetMapping("/events")
    String events() {
        return String.join("\n", shop.events());
    }

    @GetMapping("/payload")
    byte[] payload() throws Exception {
        return codec.write(Order.withId("1"));
    }

    /** Keeps the lock until an operator releases it. */
    @PostMapping("/hold")
    String hold(@RequestParam String name, @RequestParam Optional<String> key) throws InterruptedException {
        return locks.acquire(key.map(value -> Resource.of(name, value)).orElse(Resource.named(name)))
                .state()
                .name();
    }

    @PostMapping("/sell")
    String sell(@RequestParam String seat) {
        shop.sell(seat);
        return DONE;
    }

    @PostMapping("/registry")
    String lockInRegistry(@RequestParam String seat) {
        Lock lock = registry.obtain(seat);
        if (!lock.tryLock()) {
            return BUSY;
        }
        lock.unlock();
        return DONE;
    }

    @PostMapping("/shedlock")
    String lockInShedLock(@RequestParam String name) {
        Optional<SimpleLock> lock =
                shedLock.lock(new LockConfiguration(Instant.now(), name, Duration.ofMinutes(1), Duration.ZERO));
        lock.ifPresent(SimpleLock::unlock);
        return lock.isPresent() ? DONE : BUSY;
    }

    @PostMapping("/charge")
    String charge(@RequestParam String id) {
        return shop.charge(Order.withId(id)).summary();
    }

    @PostMapping("/publish")
    String publish(@RequestParam String topic, @RequestParam String id) {
        var unused =
                messages.publish(topic, Order.withId(id)).toCompletableFuture().join();
        return DONE;
    }

    @MessageMapping("/say")
    @SendTo("/topic/news")
    Map<String, String> relayNews(Map<String, String> news) {
        return news;
    }

    @ExceptionHandler
    String handleFailure(RuntimeException failure) {
        return failure instanceof LockNotAcquiredException ? BUSY : failure.toString();
    }
}
