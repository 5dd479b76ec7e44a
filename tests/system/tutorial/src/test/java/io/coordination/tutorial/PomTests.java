package io.coordination.tutorial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringBootVersion;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

/** Checks that the tutorial's POM declares the same libraries that {@link TutorialTests} uses to run the shop. */
class PomTests {

    private final String tutorialPom;
    private final String modulePom;

    PomTests() throws Exception {
        tutorialPom = Step.readAll().get(0).changes().stream()
                .filter(change -> change.file().equals("pom.xml"))
                .findFirst()
                .orElseThrow()
                .text();
        modulePom = Files.readString(Path.of("pom.xml"));
    }

    @Test
    void dependenciesMatchThisModule() throws Exception {
        String coordinates = "/project/dependencies/dependency[not(scope='test')]/*[self::groupId or self::artifactId]";

        assertThat(select(tutorialPom, coordinates)).isNotEmpty().isEqualTo(select(modulePom, coordinates));
    }

    @Test
    void versionsMatchThisBuild() throws Exception {
        assertThat(select(tutorialPom, "/project/parent/version")).containsExactly(SpringBootVersion.getVersion());
        assertThat(select(tutorialPom, "//dependency/version")).isEqualTo(select(modulePom, "/project/parent/version"));
    }

    private static List<String> select(String pom, String path) throws Exception {
        var document =
                DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new InputSource(new StringReader(pom)));
        var nodes = (NodeList) XPathFactory.newInstance().newXPath().evaluate(path, document, XPathConstants.NODESET);
        return IntStream.range(0, nodes.getLength())
                .mapToObj(index -> nodes.item(index).getTextContent())
                .toList();
    }
}
