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
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Node;

/**
 * Verifies that each module keeps the transitive dependencies of its releases, because programs compile against them.
 * The POM in each released jar lists them.
 */
class DependenciesTests {

    private static final String TRANSITIVE_DEPENDENCIES =
            "/project/dependencies/dependency[not(optional = 'true') and (not(scope) or scope = 'compile')]";

    @Test
    void modulesKeepTheirTransitiveDependencies() throws Exception {
        Released release = Released.latest();
        List<String> missing = new ArrayList<>();
        for (Path jar : release.jars()) {
            String module = jar.getFileName().toString().replace(".jar", "");
            try (FileSystem content = FileSystems.newFileSystem(jar)) {
                Set<String> released = readDependencies(
                        content.getPath("META-INF/maven/io.coordination", module), TRANSITIVE_DEPENDENCIES);
                assertThat(released).as("dependencies of %s", jar).isNotEmpty();
                released.removeAll(
                        readDependencies(Path.of("../..", module), TRANSITIVE_DEPENDENCIES + "[not(exclusions)]"));
                released.forEach(library -> missing.add(
                        module + " " + release + " exposed " + library + " to its users, so their programs may need it."
                                + " Keep it in the compile scope, not optional, and without exclusions."));
            }
        }
        assertThat(missing).withFailMessage(() -> String.join("\n", missing)).isEmpty();
    }

    private static Set<String> readDependencies(Path folder, String query) throws Exception {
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
