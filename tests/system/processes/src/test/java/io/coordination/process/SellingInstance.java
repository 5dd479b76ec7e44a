package io.coordination.process;

import io.coordination.causal.CrossInstanceSynchronizer;
import java.io.IOException;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * An application in its own process that makes sales, and publishes each sale in its transaction. Some sales are rolled
 * back. It exits when its parent process does.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
class SellingInstance {

    private static final int ROLLBACK_ONE_IN = 5;

    public static void main(String[] arguments) throws IOException {
        SpringApplication application = new SpringApplication(SellingInstance.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        ConfigurableApplicationContext context = application.run(arguments);
        Thread seller = new Thread(() -> sell(context), "seller");
        seller.setDaemon(true);
        seller.start();
        System.in.transferTo(java.io.OutputStream.nullOutputStream());
        Runtime.getRuntime().halt(1);
    }

    private static void sell(ConfigurableApplicationContext application) {
        JdbcTemplate jdbc = application.getBean(JdbcTemplate.class);
        TransactionTemplate transaction = application.getBean(TransactionTemplate.class);
        CrossInstanceSynchronizer synchronizer = application.getBean(CrossInstanceSynchronizer.class);
        Integer lastNumber = jdbc.queryForObject("select coalesce(max(number), 0) from sold", Integer.class);
        for (int number = lastNumber == null ? 1 : lastNumber + 1; application.isActive(); number++) {
            int sale = number;
            transaction.executeWithoutResult(status -> {
                jdbc.update("insert into sold (number) values (?)", sale);
                synchronizer.publish("sales", sale);
                if (sale % ROLLBACK_ONE_IN == 0) {
                    status.setRollbackOnly();
                }
            });
        }
    }
}
