package io.coordination.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.coordination.annotation.AtomicOperation;
import io.coordination.annotation.CausalListener;
import io.coordination.annotation.WithLock;
import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.lock.DistributedLockManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Tests shutting down the application while work is in flight. The work acquires a lock and runs an operation at the
 * latest point at which Spring still waits for it.
 */
@Timeout(120)
@Tag("integration")
class InFlightWorkAtShutdownTests {

    /** The kinds of work, each with the shutdown phase in which it continues. */
    enum WorkType {
        REQUEST(WebServerApplicationContext.GRACEFUL_SHUTDOWN_PHASE + 1),
        TASK(SmartLifecycle.DEFAULT_PHASE),
        AWAITED_TASK(Integer.MIN_VALUE),
        AWAITED_JOB(Integer.MIN_VALUE),
        MESSAGE(Integer.MAX_VALUE / 2),
        ADAPTER(Integer.MAX_VALUE / 2),
        BEAN_THREAD(Integer.MIN_VALUE);

        final int phase;

        WorkType(int phase) {
            this.phase = phase;
        }
    }

    @ParameterizedTest
    @EnumSource
    void inFlightWorkCompletesNormally(WorkType workType) throws Exception {
        boolean isWeb = workType == WorkType.REQUEST;
        ConfigurableApplicationContext app = new SpringApplicationBuilder(
                        App.class, isWeb ? WebConfiguration.class : WorkerConfiguration.class)
                .web(isWeb ? WebApplicationType.SERVLET : WebApplicationType.NONE)
                .run(
                        "--work=" + workType,
                        "--server.port=0",
                        "--spring.main.banner-mode=off",
                        "--spring.datasource.generate-unique-name=true",
                        "--coordination.store=jdbc",
                        "--spring.task.execution.shutdown.await-termination=" + (workType == WorkType.AWAITED_TASK),
                        "--spring.task.execution.shutdown.await-termination-period=60s",
                        "--spring.task.scheduling.shutdown.await-termination=" + (workType == WorkType.AWAITED_JOB),
                        "--spring.task.scheduling.shutdown.await-termination-period=60s");
        InFlightTask task = app.getBean(InFlightTask.class);
        switch (workType) {
            case REQUEST -> {
                int port = ((WebServerApplicationContext) app).getWebServer().getPort();
                HttpRequest request = HttpRequest.newBuilder(URI.create("http://localhost:" + port + "/task"))
                        .build();
                var unused = HttpClient.newHttpClient().sendAsync(request, HttpResponse.BodyHandlers.ofString());
            }
            case TASK, AWAITED_TASK ->
                app.getBean("applicationTaskExecutor", Executor.class).execute(task::run);
            case AWAITED_JOB -> {
                TaskScheduler jobs = app.getBean(TaskScheduler.class);
                var unused = jobs.schedule(task::run, jobs.getClock().instant());
            }
            case MESSAGE -> app.getBean(CrossInstanceSynchronizer.class).publish("tasks", "now");
            case ADAPTER, BEAN_THREAD -> app.getBean(Poller.class).thread.start();
        }
        task.started.await();
        DistributedLockManager locks = app.getBean(DistributedLockManager.class);

        app.close();

        assertThat(task.outcome).isEqualTo("shipped and paid");
        assertThat(locks.locks()).isEmpty();
    }

    @EnableAutoConfiguration
    static class WebConfiguration {}

    @EnableStarter(with = {"DataSource", "TaskExecution", "TaskScheduling"})
    static class WorkerConfiguration {}

    @Configuration(proxyBeanMethods = false)
    @EnableScheduling
    @Import({Orders.class, InFlightTask.class})
    static class App {

        @Bean
        Poller poller(InFlightTask task, @Value("${work}") WorkType work) {
            return new Poller(task, work);
        }
    }

    static class Orders {

        @WithLock("order")
        String ship() {
            return "shipped";
        }

        @AtomicOperation
        String pay() {
            return "paid";
        }
    }

    @RestController
    static class InFlightTask {

        final CountDownLatch started = new CountDownLatch(1);
        final CountDownLatch proceed = new CountDownLatch(1);
        volatile String outcome = "none";
        private final Orders orders;

        InFlightTask(Orders orders) {
            this.orders = orders;
        }

        @GetMapping("/task")
        String run() {
            started.countDown();
            try {
                proceed.await();
                outcome = orders.ship() + " and " + orders.pay();
            } catch (Exception e) {
                outcome = e.toString();
            }
            return outcome;
        }

        @CausalListener("tasks")
        void onMessage(String message) {
            String unused = run();
        }
    }

    /** Lets the task continue when its shutdown phase is reached, and joins its thread as late as possible. */
    static final class Poller implements SmartLifecycle, AutoCloseable {

        final Thread thread;
        private final InFlightTask task;
        private final WorkType workType;
        private volatile boolean isRunning;

        Poller(InFlightTask task, WorkType workType) {
            this.task = task;
            this.workType = workType;
            this.thread = new Thread(task::run);
        }

        @Override
        public void start() {
            isRunning = true;
        }

        @Override
        public void stop() {
            isRunning = false;
            task.proceed.countDown();
            if (workType == WorkType.ADAPTER) {
                close();
            }
        }

        @Override
        public void close() {
            try {
                thread.join();
            } catch (InterruptedException e) {
                throw new IllegalStateException("The test was interrupted unexpectedly.", e);
            }
        }

        @Override
        public boolean isRunning() {
            return isRunning;
        }

        @Override
        public int getPhase() {
            return workType.phase;
        }
    }
}
