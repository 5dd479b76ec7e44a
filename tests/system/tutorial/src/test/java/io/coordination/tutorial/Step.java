package io.coordination.tutorial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A numbered section of the tutorial.
 *
 * @param changes the code blocks that follow a line such as "Create `pom.xml`:", "Replace ..." or "Append to ..."
 * @param commands the shell blocks that call curl, each with the following text block as its expected output
 */
record Step(List<Change> changes, List<Command> commands) {

    record Change(boolean appends, String file, String text) {}

    record Command(String script, String output) {}

    private static final Path PAGE = Path.of("../../../docs/start/tutorial.md");
    private static final Pattern CODE = Pattern.compile("```(?:java|xml|yaml|sql)\n");
    private static final Pattern CHANGE =
            Pattern.compile("\n(Create|Replace|Append to) `([^`]+)`:\n\n```\\w+\n([^`]+)```\n");
    private static final Pattern SCRIPT = Pattern.compile("```sh\n([^`]*curl[^`]*)```\n");
    private static final Pattern COMMAND = Pattern.compile(SCRIPT.pattern() + "\n```text\n([^`]+)```\n");

    static List<Step> readAll() throws IOException {
        return Pattern.compile("\n## ")
                .splitAsStream(Files.readString(PAGE))
                .filter(section -> Character.isDigit(section.charAt(0)))
                .map(Step::parse)
                .toList();
    }

    private static Step parse(String section) {
        List<Change> changes = CHANGE.matcher(section)
                .results()
                .map(match -> new Change(match.group(1).equals("Append to"), match.group(2), match.group(3)))
                .toList();
        List<Command> commands = COMMAND.matcher(section)
                .results()
                .map(match -> new Command(match.group(1), match.group(2)))
                .toList();
        assertThat(changes)
                .as("each code block must name its file")
                .hasSameSizeAs(CODE.matcher(section).results().toList());
        assertThat(commands)
                .as("each curl command must show its output")
                .hasSameSizeAs(SCRIPT.matcher(section).results().toList());
        return new Step(changes, commands);
    }

    Command command(int index) {
        return commands.get(index);
    }
}
