package io.coordination.redis;

import io.coordination.ProcessId;
import io.coordination.support.server.RealRedis;
import io.coordination.test.BlockingStoreUnderTest;
import io.coordination.test.StoreUnderTest;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

/**
 * Creates stores in a real Redis server. Each store has its own key prefix, and reads the time from a key that the test
 * controls.
 */
final class ManualClockRedis {

    private static final AtomicInteger STORE_COUNTER = new AtomicInteger();

    private ManualClockRedis() {}

    static StoreUnderTest newStore() {
        return newStore("test:" + STORE_COUNTER.incrementAndGet());
    }

    static StoreUnderTest newStore(String prefix) {
        RedisConnectionFactory connections = RealRedis.connections();
        String clockKey = prefix + ":clock";
        StringRedisTemplate redis = new StringRedisTemplate(connections);
        RedisWakeUps wakeUps = new RedisWakeUps(connections, prefix, new ProcessId("test", 1));
        // Messages published before the subscription is active are lost
        Awaitility.await("the wake-up subscription is active")
                .atMost(Duration.ofMinutes(1))
                .until(() -> redis.convertAndSend(RedisLeaseStore.wakeUpChannel(prefix), "hello") == 1);
        return new BlockingStoreUnderTest(
                new RedisLeaseStore(withTime(connections, "{0, redis.call('GET', '" + clockKey + "')}"), prefix, 0),
                wakeUps,
                micros -> redis.opsForValue().set(clockKey, Long.toString(micros)));
    }

    /** Returns a connection factory whose scripts read a different clock. */
    private static RedisConnectionFactory withTime(RedisConnectionFactory connections, String timeExpression) {
        return proxy(RedisConnectionFactory.class, (method, arguments) -> {
            Object result = method.invoke(connections, arguments);
            return result instanceof RedisConnection connection
                    ? proxy(RedisConnection.class, (connectionMethod, connectionArguments) -> {
                        if (connectionMethod.getName().equals("evalSha")) {
                            throw new InvalidDataAccessApiUsageException("NOSCRIPT: send the text");
                        }
                        if (connectionMethod.getName().equals("eval")) {
                            String script = new String((byte[]) connectionArguments[0], StandardCharsets.UTF_8);
                            connectionArguments[0] = script.replace("redis.call('TIME')", timeExpression)
                                    .getBytes(StandardCharsets.UTF_8);
                        }
                        return connectionMethod.invoke(connection, connectionArguments);
                    })
                    : result;
        });
    }

    private interface MethodHandler {
        Object run(Method method, Object[] arguments) throws ReflectiveOperationException;
    }

    private static <T> T proxy(Class<T> type, MethodHandler handler) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    try {
                        return handler.run(method, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }
}
