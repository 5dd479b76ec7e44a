package io.coordination.tutorial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.test.network.Ports;
import io.coordination.tutorial.Step.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tutorial's files and curl commands, and compares the results with the output shown in the tutorial. */
class TutorialTests {

    private static final Pattern TICK = Pattern.compile("Report for (\\S+): 4 orders");
    private static final String STARTED = "Started ShopApplication";
    private static final String PORT_OF_B = "--server.port=8081";

    private final List<Program> instances = new ArrayList<>();
    private Database database;
    private Project project;

    @BeforeEach
    void startDatabase(@TempDir Path folder) throws IOException, SQLException {
        Ports ports = new Ports(ProcessHandle.current().pid());
        int databasePort = ports.next();
        database = new Database(databasePort);
        project = new Project(folder, Map.of(8080, ports.next(), 8081, ports.next(), 9092, databasePort));
    }

    @AfterEach
    void stopAll() {
        instances.forEach(Program::kill);
        database.close();
    }

    /** This is a single test because each step builds on the files and data of the previous steps. */
    @Test
    void eachStepProducesDocumentedOutput() throws Exception {
        List<Step> steps = Step.readAll();
        assertThat(steps).extracting(step -> step.commands().size()).containsExactly(1, 1, 1, 0, 3, 2, 1);

        sellsTwiceWithoutLock(steps.get(0));
        sellsOnceWithLock(steps.get(1));
        twoInstancesShareTheLock(steps.get(2));
        eachTickRunsOnce(steps.get(3));
        refundsAfterKill(steps.get(4));
        failedClicksRefundNoOtherPayment();
        shipsEachOrderOnce(steps.get(5));
        pageShowsHolder(steps.get(6));
        outageIsLoggedOnce();
    }

    private void sellsTwiceWithoutLock(Step step) throws Exception {
        rebuild(step);
        awaitStart(start("a"));
        assertSoldTwice(step.command(0));
    }

    private void sellsOnceWithLock(Step step) throws Exception {
        rebuild(step);
        awaitStart(start("a"));
        assertThat(run(step.command(0))).containsOnlyOnce("bought");
    }

    private void twoInstancesShareTheLock(Step step) throws Exception {
        awaitStart(start("b", PORT_OF_B));
        assertThat(run(step.command(0))).containsOnlyOnce("bought");
    }

    private void eachTickRunsOnce(Step step) throws Exception {
        restartBoth(step);
        int ticksDuringStartup = ticks().size();
        eventually(() -> assertThat(ticks()).hasSizeGreaterThanOrEqualTo(ticksDuringStartup + 2));
        for (Program instance : instances) {
            instance.stop();
        }
        assertThat(ticks()).doesNotHaveDuplicates();
    }

    private void refundsAfterKill(Step step) throws Exception {
        restartBoth(step);
        database.pauseOrderInserts();
        run(step.command(0));
        assertThat(instances.get(0).awaitExit()).contains("Charged Ada").doesNotContain("Refunded");
        database.resumeOrderInserts();

        instances.get(1).awaitOutput("Refunded Ada for the piano");
        assertThat(run(step.command(1))).isEqualTo("Ada refunded\n");
        assertThat(run(step.command(2))).contains("bought");
    }

    private void failedClicksRefundNoOtherPayment() throws Exception {
        // The table of payments declines a name of this length
        String declined = "curl -s -d customer=" + "x".repeat(51) + " localhost:8081/buy/harp";
        assertThat(project.startShell(declined).awaitExit()).contains("500");
        assertThat(project.startShell("curl -s -d customer=Ben localhost:8081/buy/piano")
                        .awaitExit())
                .contains("Sorry Ben");

        assertThat(project.startShell("curl -s localhost:8081/payments/{piano,harp}")
                        .awaitExit())
                .isEqualToIgnoringWhitespace("Ada refunded Ben charged");
    }

    private void shipsEachOrderOnce(Step step) throws Exception {
        restartBoth(step);
        run(step.command(0));
        eventually(() -> assertThat(logs().lines().filter(line -> line.contains("Shipped the")))
                .hasSizeGreaterThanOrEqualTo(4));
        eventually(() -> assertThat(run(step.command(1)).lines()).hasSize(4).doesNotHaveDuplicates());
    }

    private void outageIsLoggedOnce() throws Exception {
        Program shop = instances.get(0);
        int before = shop.output().length();

        database.whileUnreachable(() ->
                eventually(() -> assertThat(shop.output().substring(before)).contains("An outage has begun")));

        eventually(() -> assertThat(shop.output().substring(before)).contains("The outage has ended"));
        assertThat(shop.output().substring(before)).containsOnlyOnce("is waiting for the");
    }

    private void pageShowsHolder(Step step) throws Exception {
        restartBoth(step);
        database.pauseOrderInserts();
        Program buyers = project.startShell(step.command(0).script());

        String curlPageCommand = "curl --fail localhost:8080/actuator/coordinationpage -H Accept:";
        assertThat(project.startShell(curlPageCommand + "text/html").awaitExit())
                .containsIgnoringCase("<html");
        eventually(() -> assertThat(
                        project.startShell(curlPageCommand + "application/json").awaitExit())
                .contains("clock", "sales-report", "shipping", "Checkout.buy"));

        database.resumeOrderInserts();
        assertMatchesTutorial(step.command(0), buyers.awaitExit());
    }

    private void assertSoldTwice(Command command) throws Exception {
        database.pauseOrderInserts();
        Program buyers = project.startShell(command.script());
        eventually(() -> assertThat(database.pausedInsertCount()).isEqualTo(2));
        database.resumeOrderInserts();
        assertMatchesTutorial(command, buyers.awaitExit());
    }

    private String run(Command command) throws Exception {
        String output = project.startShell(command.script()).awaitExit();
        assertMatchesTutorial(command, output);
        return output;
    }

    /**
     * Ignores line order and customer names, because concurrent requests finish in any order and any customer may win.
     */
    private static void assertMatchesTutorial(Command command, String output) {
        assertThat(withoutCustomers(output))
                .as(command.script())
                .containsExactlyInAnyOrderElementsOf(withoutCustomers(command.output()));
    }

    private static List<String> withoutCustomers(String output) {
        return output.replaceAll("Ada|Ben|Eve", "CUSTOMER").lines().toList();
    }

    private void rebuild(Step step) throws Exception {
        for (Program instance : instances) {
            instance.stop();
        }
        instances.clear();
        project.build(step);
    }

    private void restartBoth(Step step) throws Exception {
        rebuild(step);
        start("a");
        start("b", PORT_OF_B);
        for (Program instance : instances) {
            instance.awaitOutput(STARTED);
        }
    }

    private static void awaitStart(Program instance) throws Exception {
        instance.awaitOutput(STARTED);
        assertThat(instance.output().split(STARTED, 2)[0]).doesNotContain(" WARN ");
    }

    private Program start(String name, String... arguments) throws IOException {
        Program instance = project.startShop(name, arguments);
        instances.add(instance);
        return instance;
    }

    private String logs() throws IOException {
        return instances.get(0).output() + instances.get(1).output();
    }

    private List<String> ticks() throws IOException {
        return TICK.matcher(logs()).results().map(report -> report.group(1)).toList();
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Program.TIMEOUT).untilAsserted(assertion);
    }
}
