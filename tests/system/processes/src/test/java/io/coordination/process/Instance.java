package io.coordination.process;

import io.coordination.causal.CrossInstanceSynchronizer;
import io.coordination.channel.Channel;
import io.coordination.election.InstanceCoordinator;
import io.coordination.jdbc.JdbcFencingGuard;
import io.coordination.lock.DistributedLockManager;
import java.io.IOException;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.jdbc.core.JdbcTemplate;

/** An application, run as a separate process, that puts load on its locks. It exits when its parent process exits. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
class Instance {

    public static void main(String[] arguments) throws IOException {
        Reporter reporter = new Reporter(System.out);
        // Log output must not be interleaved with the events reported on standard output
        System.setOut(System.err);
        SpringApplication application = new SpringApplication(Instance.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        application.addInitializers(context -> context.getBeanFactory().registerSingleton("reporter", reporter));
        ConfigurableApplicationContext context = application.run(arguments);
        new CommandHandler(
                        context.getBean(DistributedLockManager.class),
                        context.getBean(Channel.class),
                        context.getBean(Ledger.class),
                        reporter)
                .readCommands(System.in);
        Runtime.getRuntime().halt(1);
    }

    @Bean
    Ledger ledger(
            JdbcTemplate jdbc,
            JdbcFencingGuard guard,
            @Value("${process.writer}") String writer,
            @Value("${process.guarded:true}") boolean guarded) {
        return new Ledger(jdbc, guard, writer, guarded);
    }

    @Bean
    BoxOffice boxOffice(DistributedLockManager locks) {
        return new BoxOffice(locks);
    }

    @Bean
    Load load(
            DistributedLockManager locks,
            BoxOffice boxOffice,
            Ledger ledger,
            Reporter reporter,
            @Value("${process.seed}") long seed,
            @Value("${process.workers:3}") int workerCount) {
        return new Load(locks, boxOffice, ledger, reporter, seed, workerCount);
    }

    @Bean
    @ConditionalOnProperty("process.redis")
    LettuceConnectionFactory redis(@Value("${process.redis}") int port) {
        return new LettuceConnectionFactory("localhost", port);
    }

    @Bean
    LeaderWorkload leaderWorkload(InstanceCoordinator coordinator, Ledger ledger, Reporter reporter) {
        return new LeaderWorkload(coordinator, ledger, reporter);
    }

    @Bean
    MessageLoad messageLoad(
            CrossInstanceSynchronizer messages,
            Reporter reporter,
            @Value("${process.writer}") String writer,
            @Value("${process.seed}") long seed,
            @Value("${process.talk-pause:200}") int maxPauseMillis) {
        return new MessageLoad(messages, reporter, writer, seed, maxPauseMillis);
    }
}
