package io.coordination.docs;

import java.net.URI;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.SimpleJavaFileObject;

/**
 * Wraps a Java example in a class. Blocks that start like a class member become members; all others form the body of a
 * method. The example can use the imports below, its own, and the members of {@link ExampleFixture}.
 */
final class ExampleClass extends SimpleJavaFileObject {

    private static final String IMPORTS = """
            import com.fasterxml.jackson.annotation.*;
            import java.lang.annotation.*;
            import java.time.*;
            import java.util.*;
            import java.util.concurrent.locks.*;
            import org.springframework.beans.factory.*;
            import org.springframework.beans.factory.annotation.*;
            import org.springframework.context.annotation.*;
            import org.springframework.context.event.EventListener;
            import org.springframework.core.annotation.AliasFor;
            import org.springframework.dao.*;
            import org.springframework.jdbc.core.*;
            import org.springframework.scheduling.annotation.*;
            import org.springframework.stereotype.*;
            import org.springframework.transaction.annotation.*;
            import org.springframework.transaction.event.*;
            """.replace('\n', ' ');

    private static final Pattern IMPORT_STATEMENT = Pattern.compile("^import .*;", Pattern.MULTILINE);

    /** Blocks are separated by blank lines, except where the next line is indented. */
    private static final Pattern BLOCK_SEPARATOR = Pattern.compile("\n\n(?=[^\\s}])");

    private static final Pattern MEMBER =
            Pattern.compile("(//.*\n)*(@|(public|static|abstract|class|record|interface|enum|void) )");

    private final Example example;
    private final String source;
    private final long lineCount;

    ExampleClass(Example example) {
        super(URI.create("string:///io/coordination/docs/" + nameOf(example) + ".java"), Kind.SOURCE);
        this.example = example;
        String text = example.text();
        String exampleImports =
                IMPORT_STATEMENT.matcher(text).results().map(MatchResult::group).collect(Collectors.joining());
        StringBuilder members = new StringBuilder();
        StringBuilder statements = new StringBuilder();
        for (String block : BLOCK_SEPARATOR.split(IMPORT_STATEMENT.matcher(text).replaceAll(""))) {
            boolean isMember = MEMBER.matcher(block).lookingAt();
            String blankLines = block.replaceAll("[^\n]+", "");
            members.append(isMember ? block : blankLines).append("\n\n");
            statements.append(isMember ? blankLines : block).append("\n\n");
        }
        lineCount = members.chars().filter(c -> c == '\n').count();
        source = "package io.coordination.docs; " + IMPORTS + exampleImports + "class " + nameOf(example)
                + " extends ExampleFixture {\n" + members + "void example() throws Exception {" + statements + "}}";
    }

    static String nameOf(Example example) {
        return example.pageTitle() + example.line();
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
        return source;
    }

    /** Maps a line of the generated source to its location on the page. */
    String locationOf(long sourceLine) {
        return example.location((sourceLine - 2) % lineCount);
    }
}
