package io.coordination.spring.internal.lifecycle;

import static io.coordination.spring.TestEnvironment.overriding;

import io.coordination.jdbc.JobDatabases;
import io.coordination.spring.autoconfigure.EnableStarter;
import io.coordination.support.server.RealRedis;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Starts instances of one application , set up as in the README. Closes them after each test. */
public final class Applications implements AfterEachCallback, AutoCloseable {

    @Configuration(proxyBeanMethods = false)
    @EnableStarter(with = {"Jackson", "TaskScheduling"})
    public static class Base {}

    @Configuration(proxyBeanMethods = false)
    @EnableStarter(with = {"DataSource", "DataSourceTransactionManager", "Transaction"})
    static class Database {}

    @Configuration(proxyBeanMethods = false)
    public static class Redis {

        @Bean
        LettuceConnectionFactory redis() {
            return new LettuceConnectionFactory(
                    "localhost", RealRedis.connections().getPort());
        }
    }

    public final String name = "shop_" + UUID.randomUUID().toString().replace("-", "");

    private final List<ConfigurableApplicationContext> running = new ArrayList<>();
    private final Map<String, String> urls = new HashMap<>();

    /** Returns the URL of a database that is empty at the start of the test. */
    public String url(String store) {
        return urls.computeIfAbsent(store, key -> {
            if (store.equals("H2")) {
                return "jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1;USER=sa";
            }
            String server = JobDatabases.url(store);
            new JdbcTemplate(new DriverManagerDataSource(server)).execute("create database " + name);
            return server.replaceFirst("(:\\d+/)\\w+", "$1" + name);
        });
    }

    static boolean isOpen(int port) {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            return socket.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }

    public JdbcTemplate jdbc(String store) {
        return new JdbcTemplate(new DriverManagerDataSource(url(store)));
    }

    /** @param store NONE, REDIS, or a database of {@link JobDatabases} */
    public ConfigurableApplicationContext start(String store, List<Class<?>> beans, String... properties) {
        SpringApplicationBuilder builder = new SpringApplicationBuilder(beans.toArray(Class<?>[]::new))
                .sources(Base.class)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .registerShutdownHook(false)
                .properties(
                        "spring.application.name=" + name,
                        "coordination.jdbc.initialize-schema=always",
                        "coordination.peers.address=127.0.0.1");
        switch (store) {
            case "NONE" -> {}
            case "REDIS" -> builder.sources(Redis.class);
            default ->
                builder.sources(Database.class)
                        .properties("spring.datasource.url=" + url(store), "spring.datasource.hikari.minimum-idle=0");
        }
        ConfigurableApplicationContext context =
                builder.environment(overriding(properties)).run();
        running.add(context);
        return context;
    }

    @Override
    public void afterEach(ExtensionContext context) {
        close();
    }

    @Override
    public void close() {
        running.forEach(ConfigurableApplicationContext::close);
    }
}
