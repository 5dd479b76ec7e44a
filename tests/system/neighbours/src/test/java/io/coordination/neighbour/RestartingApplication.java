package io.coordination.neighbour;

import io.coordination.lock.DistributedLockManager;
import io.coordination.lock.Lease;
import io.coordination.lock.LockNotAcquiredException;
import io.coordination.lock.LockOptions;
import io.coordination.lock.Resource;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.devtools.restart.Restarter;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Prints the token of a lock, restarts itself through DevTools, prints the next token, and exits. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
public class RestartingApplication {

    private static final String RUN_COUNT_PROPERTY = "restarting.runs";

    public static void main(String[] args) {
        SpringApplication application = new SpringApplication(RestartingApplication.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        application.run(args);
    }

    @Bean
    ApplicationRunner lockAndRestart(DistributedLockManager locks) {
        return arguments -> {
            // Use a system property, because static state is lost with the class loader on a restart
            int run = Integer.getInteger(RUN_COUNT_PROPERTY, 0) + 1;
            System.setProperty(RUN_COUNT_PROPERTY, Integer.toString(run));
            Thread lockThread = new Thread(() -> lockAndReport(locks, run), "next");
            lockThread.setContextClassLoader(Thread.currentThread().getContextClassLoader());
            lockThread.start();
        };
    }

    private static void lockAndReport(DistributedLockManager locks, int run) {
        LockOptions longWait = LockOptions.defaults().withWaitAtMost(Duration.ofSeconds(30));
        try (Lease lease = acquire(locks, longWait)) {
            System.out.println("run " + run + " token " + lease.token() + " loader "
                    + RestartingApplication.class.getClassLoader().getClass().getSimpleName());
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        if (run == 1) {
            Restarter.getInstance().restart();
        } else {
            System.exit(0);
        }
    }

    /** Acquires the lock with retries, because an instance that has just started cannot request locks yet. */
    private static Lease acquire(DistributedLockManager locks, LockOptions options) throws InterruptedException {
        long deadline = System.nanoTime() + Duration.ofSeconds(60).toNanos();
        while (true) {
            try {
                return locks.acquire(Resource.named("restarted"), options);
            } catch (LockNotAcquiredException e) {
                if (System.nanoTime() > deadline) {
                    throw e;
                }
                LockSupport.parkNanos(50_000_000);
            }
        }
    }
}
