package io.coordination.benchmarks.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

/** A Markdown page of results that starts with a description of the machine. */
public final class ResultPage {

    private final StringBuilder text = new StringBuilder();

    public ResultPage(String title) {
        text.append("# ").append(title).append("\n\n");
        text.append(Machine.describe())
                .append(" Measured on ")
                .append(LocalDate.now(ZoneOffset.UTC))
                .append(" with `ROUNDS=" + System.getProperty("rounds") + " MILLIS=" + System.getProperty("millis")
                        + "`.\n");
    }

    public void addParagraph(String content) {
        text.append('\n').append(content).append('\n');
    }

    public void addList(List<String> items) {
        text.append('\n');
        items.forEach(item -> text.append("* ").append(item).append('\n'));
    }

    /** Adds a table whose first column is text and whose other columns are numbers. */
    public void addTable(String heading, List<String> columns, List<List<String>> rows) {
        text.append("\n## ").append(heading).append("\n\n");
        addRow(columns);
        text.append("|---").append("|---:".repeat(columns.size() - 1)).append("|\n");
        rows.forEach(this::addRow);
    }

    private void addRow(List<String> cells) {
        text.append("| ").append(String.join(" | ", cells)).append(" |\n");
    }

    /** Prints the page and writes it to a file. */
    public void writeTo(Path file) {
        System.out.println(text);
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
