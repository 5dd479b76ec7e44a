package io.coordination.process;

import io.coordination.annotation.WithLock;
import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.Resource;
import io.coordination.lock.StaleTokenException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/**
 * An application, run as a separate process, that makes random transfers between accounts. It exits when its parent
 * process does.
 *
 * <p>A line on its standard input makes it lock accounts 0 and 1, and the next line makes it transfer between them. No
 * other transfer uses account 0.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import(BankInstance.Bank.class)
class BankInstance {
    static final int ACCOUNTS = 6;

    private static final Logger log = LoggerFactory.getLogger(BankInstance.class);
    private static final int THREADS = 3;

    public static void main(String[] arguments) throws IOException, InterruptedException {
        SpringApplication application = new SpringApplication(BankInstance.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        ConfigurableApplicationContext context = application.run(arguments);
        Bank bank = context.getBean(Bank.class);
        for (int i = 0; i < THREADS; i++) {
            Thread worker = new Thread(() -> transferRandomly(bank), "teller-" + i);
            worker.setDaemon(true);
            worker.start();
        }
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        while (input.readLine() != null) {
            // The lease has no frame, so only its fencing token is checked before the commit
            try (Lease lease =
                    context.getBean(DistributedLockManager.class).acquireAll(List.of(account(0), account(1)))) {
                bank.report("holds");
                if (input.readLine() != null) {
                    bank.transferWithLease(lease, 0, 1, 1);
                    bank.report("committed");
                }
            } catch (StaleTokenException stale) {
                bank.report("refused");
            }
        }
        Runtime.getRuntime().halt(1);
    }

    private static void transferRandomly(Bank bank) {
        Random random = new Random();
        while (true) {
            try {
                bank.transfer(random.nextInt(1, ACCOUNTS), random.nextInt(1, ACCOUNTS), random.nextInt(1, 100));
            } catch (RuntimeException failure) {
                log.info("A transfer failed: {}", failure.toString());
            }
        }
    }

    private static Resource account(int id) {
        return Resource.of("account", String.valueOf(id));
    }

    static class Bank {
        private final DistributedLockManager locks;
        private final JdbcFencingGuard fencingGuard;
        private final JdbcTemplate jdbc;
        private final String node;

        Bank(
                DistributedLockManager locks,
                JdbcFencingGuard fencingGuard,
                JdbcTemplate jdbc,
                @Value("${coordination.node-id}") String node) {
            this.locks = locks;
            this.fencingGuard = fencingGuard;
            this.jdbc = jdbc;
            this.node = node;
        }

        @WithLock(name = "account", key = "{#from, #to}")
        @Transactional
        public void transfer(int from, int to, int amount) {
            transferWithLease(locks.current().orElseThrow(), from, to, amount);
        }

        @Transactional
        public void transferWithLease(Lease lease, int from, int to, int amount) {
            fencingGuard.check(lease);
            addToBalance(lease, from, -amount);
            addToBalance(lease, to, amount);
        }

        public void report(String event) {
            jdbc.update("insert into event (name) values (?)", event);
        }

        /** Reads, waits and then writes, so that an overlapping transfer would be lost. */
        private void addToBalance(Lease lease, int id, int amount) {
            long balance = Objects.requireNonNull(
                    jdbc.queryForObject("select balance from account, pg_sleep(0.01) where id = ?", Long.class, id));
            jdbc.update("update account set balance = ? where id = ?", balance + amount, id);
            long token = Objects.requireNonNull(lease.byResource().get(account(id)))
                    .token()
                    .value();
            jdbc.update(
                    "insert into booking (account, amount, token, node) values (?, ?, ?, ?)", id, amount, token, node);
        }
    }
}
