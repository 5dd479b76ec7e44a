package io.coordination.compatibility.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.w3c.dom.Document;
import org.w3c.dom.Node;

/**
 * Verifies that each module keeps the transitive dependencies of its releases, because programs compile against them.
 * The POM in each released jar lists them.
 */
class DependenciesTests {

    private static final String PASSED_ON =
            "/project/dependencies/dependency[not(optional = 'true') and (not(scope) or scope = 'compile')]";

    @ParameterizedTest(name = "{0}")
    @MethodSource("io.coordination.compatibility.api.Released#all")
    void eachModuleBringsTheLibrariesThatItBrought(Released release) throws Exception {
        List<String> lost = new ArrayList<>();
        for (Path jar : release.jars()) {
            String module = jar.getFileName().toString().replace(".jar", "");
            try (FileSystem content = FileSystems.newFileSystem(jar)) {
                Set<String> released =
                        dependencies(content.getPath("META-INF/maven/io.coordination", module), PASSED_ON);
                assertThat(released).as("dependencies of %s", jar).isNotEmpty();
                released.removeAll(dependencies(Path.of("../..", module), PASSED_ON + "[not(exclusions)]"));
                released.forEach(
                        library -> lost.add(
                                module + " " + release + " exposed " + library + " to its users, so their programs may need it." + " Keep it in the compile scope, not optional, and without exclusions."));
            }
        }
        assertThat(lost).withFailMessage(() -> String.join("\n", lost)).isEmpty();
    }

    private static Set<String> dependencies(Path folder, String query) throws Exception {
        XPath xpath = XPathFactory.newInstance().newXPath();
        Set<String> names = new TreeSet<>();
        try (InputStream in = Files.newInputStream(folder.resolve("pom.xml"))) {
            Document pom =
                    DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(in);
            for (Node dependency : xpath.evaluateExpression(query, pom, XPathNodes.class)) {
                names.add(xpath.evaluate("concat(groupId, ':', artifactId)", dependency));
            }
        }
        return names;
    }
}
