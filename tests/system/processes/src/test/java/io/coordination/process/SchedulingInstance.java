package io.coordination.process;

import io.coordination.annotation.SchedulerLock;
import io.coordination.job.JobTick;
import io.coordination.job.ScheduledJobs;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/**
 * A process with two jobs that are due every second. Each run is recorded immediately in the table {@code attempt}, and
 * within its transaction in the table {@code work}. A run that removes its job's row from {@code hold} waits for a line
 * of input between these two writes.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableScheduling
class SchedulingInstance {

    static final String PLAIN = "plain";
    static final String RELIABLE = "reliable";

    private static final String EVERY_SECOND = "* * * * * *";
    private static final Semaphore inputLines = new Semaphore(0);

    private final JdbcTemplate jdbc;
    private final JdbcTemplate nonTransactionalJdbc;
    private final ScheduledJobs jobs;
    private final String node;

    SchedulingInstance(DataSource dataSource, ScheduledJobs jobs, @Value("${coordination.node-id}") String node) {
        this.jdbc = new JdbcTemplate(dataSource);
        this.nonTransactionalJdbc = new JdbcTemplate(new DelegatingDataSource(dataSource));
        this.jobs = jobs;
        this.node = node;
    }

    public static void main(String[] arguments) throws IOException {
        OrderingInstance.start(arguments, SchedulingInstance.class, DelayedRedisConfiguration.class)
                .getBean(JdbcTemplate.class)
                .update("insert into event values ('ready')");
        OrderingInstance.forEachLine(inputLines::release);
    }

    @Scheduled(cron = EVERY_SECOND)
    @SchedulerLock(name = PLAIN)
    @Transactional
    void plain() {
        run(PLAIN);
    }

    @Scheduled(cron = EVERY_SECOND)
    @SchedulerLock(name = RELIABLE, retriesAfterCrash = 2, catchUp = 1_000)
    @Transactional
    void reliable() {
        run(RELIABLE);
    }

    private void run(String job) {
        JobTick tick = jobs.currentTick().orElseThrow();
        copyHistory(job);
        Long attempt = nonTransactionalJdbc.queryForObject(
                """
                with taken as (delete from hold where job = ? returning job)
                insert into attempt (job, tick, number, cause, node, held)
                values (?, ?, ?, ?, ?, exists (select from taken)) returning id
                """,
                Long.class,
                job,
                job,
                tick.time().toEpochMilli(),
                tick.attempt(),
                tick.cause().name(),
                node);
        if (Boolean.TRUE.equals(
                nonTransactionalJdbc.queryForObject("select held from attempt where id = ?", Boolean.class, attempt))) {
            inputLines.acquireUninterruptibly();
        }
        jdbc.update("insert into work (attempt) values (?)", attempt);
    }

    /** Copies the job's history to a table, because the job store keeps only the last 20 runs. */
    private void copyHistory(String job) {
        nonTransactionalJdbc.batchUpdate(
                "insert into history values (?, ?, ?, ?, ?, ?) on conflict do nothing",
                jobs.histories().getOrDefault(job, List.of()).stream()
                        .map(run -> new Object[] {
                            job,
                            run.tick().time().toEpochMilli(),
                            run.tick().attempt(),
                            run.tick().cause().name(),
                            run.instance(),
                            run.outcome().name()
                        })
                        .toList());
    }

    /** Delays each request to Redis, as {@link DelayedSockets} does for PostgreSQL. */
    @ConditionalOnProperty("process.redis")
    static class DelayedRedisConfiguration {

        @Bean
        LettuceConnectionFactory redis(@Value("${process.redis}") int port) {
            NettyCustomizer delayingCustomizer = new NettyCustomizer() {
                @Override
                public void afterChannelInitialized(Channel channel) {
                    channel.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
                        @Override
                        public void flush(ChannelHandlerContext context) {
                            LockSupport.parkNanos(DelayedSockets.DELAY.toNanos());
                            context.flush();
                        }
                    });
                }
            };
            return new LettuceConnectionFactory(
                    new RedisStandaloneConfiguration("localhost", port),
                    LettuceClientConfiguration.builder()
                            .clientResources(ClientResources.builder()
                                    .nettyCustomizer(delayingCustomizer)
                                    .build())
                            .build());
        }
    }
}
