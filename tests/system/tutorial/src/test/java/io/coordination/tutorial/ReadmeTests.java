package io.coordination.tutorial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coordination.test.network.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.h2.tools.Server;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the four steps of the README, with its own code, configuration and commands. */
class ReadmeTests {

    private static final String APPLICATION = """
        package shop;

        IMPORTS
        import java.util.concurrent.Semaphore;
        import org.springframework.web.bind.annotation.*;

        @org.springframework.boot.autoconfigure.SpringBootApplication
        public class ShopApplication {
            public static void main(String[] args) {
                org.springframework.boot.SpringApplication.run(ShopApplication.class, args);
            }
        }

        record Receipt() {}

        class Remote {
            void ship(long id) { new Semaphore(0).acquireUninterruptibly(); }
            Receipt charge(long id, UUID payment) { throw new IllegalStateException("declined"); }
            void refund(UUID payment) { System.out.println("Refunded " + payment); }
        }

        @RestController
        record Requests(Checkout checkout) {
            @GetMapping("/ship") void ship() { checkout.ship(17); }
            @GetMapping("/charge") void charge(@RequestParam UUID payment) { checkout.charge(17, payment); }
        }

        @org.springframework.stereotype.Service
        class Checkout {
            final Remote orders = new Remote();
            final Remote payments = orders;
            METHODS
        }
        """;

    @Test
    void firstStepNamesTheStarterOfThisBuild() throws IOException {
        String version = block("xml").replaceFirst("(?s).*<version>(.*)</version>.*", "<version>$1</version>");

        assertThat(Files.readString(Path.of("pom.xml")))
                .contains(version)
                .containsIgnoringWhitespaces(block("xml").replace(version, ""));
    }

    @Test
    void codeAndConfigurationGiveTheShownOutput(@TempDir Path folder) throws Exception {
        Ports ports = new Ports(ProcessHandle.current().pid());
        int databasePort = ports.next();
        Project project = new Project(folder, Map.of(8080, ports.next(), 9092, databasePort));
        String[] code = block("java").split("\n\n", 2);
        project.build(new Step(
                List.of(
                        new Step.Change(
                                false,
                                "src/main/java/shop/ShopApplication.java",
                                APPLICATION.replace("IMPORTS", code[0]).replace("METHODS", code[1])),
                        new Step.Change(false, "src/main/resources/application.yml", block("yaml"))),
                List.of()));
        // A database in the application's own memory would rightly cause a warning
        Server database = Server.createTcpServer("-tcpPort", String.valueOf(databasePort), "-ifNotExists")
                .start();
        Program shop = project.startShop(
                "readme", "--server.port=8080", "--spring.datasource.url=jdbc:h2:tcp://localhost:9092/mem:readme");
        try {
            shop.awaitOutput("Started ShopApplication");
            assertThat(shop.output()).doesNotContain(" WARN ");
            UUID payment = UUID.randomUUID();
            project.startShell("curl localhost:8080/charge?payment=" + payment).awaitExit();
            shop.awaitOutput("Refunded " + payment);

            project.startShell("for i in 1 2 3 4 5; do curl localhost:8080/ship & done")
                    .awaitExit();

            assertThat(Pattern.compile("\\$ (.*)\n(.*\n)")
                            .matcher(block("console"))
                            .results())
                    .hasSize(2)
                    .allSatisfy(command -> await().atMost(Program.TIMEOUT)
                            .until(() -> project.startShell(command.group(1)).awaitExit(), command.group(2)::equals));
            assertThat(project.startShell("curl localhost:8080/actuator/{health,coordinationpage}")
                            .awaitExit())
                    .contains("\"UP\"", "order 17");
        } finally {
            shop.kill();
            database.stop();
        }
    }

    private static String block(String language) throws IOException {
        return Files.readString(Path.of("../../../README.md"))
                .split("```" + language + "\n", 2)[1]
                .split("```", 2)[0];
    }
}
