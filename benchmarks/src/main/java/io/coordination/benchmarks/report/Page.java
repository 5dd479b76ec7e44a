package io.coordination.benchmarks.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

/** A Markdown page of results that starts with a description of the machine. */
public final class Page {

    private final StringBuilder text = new StringBuilder();

    public Page(String title) {
        text.append("# ").append(title).append("\n\n");
        text.append(Machine.describe())
                .append(" Measured on ")
                .append(LocalDate.now(ZoneOffset.UTC))
                .append(".\n");
    }

    public void paragraph(String content) {
        text.append('\n').append(content).append('\n');
    }

    public void list(List<String> items) {
        text.append('\n');
        items.forEach(item -> text.append("* ").append(item).append('\n'));
    }

    /** Adds a table whose first column is text and whose other columns are numbers. */
    public void table(String heading, List<String> columns, List<List<String>> rows) {
        text.append("\n## ").append(heading).append("\n\n");
        row(columns);
        text.append("|---").append("|---:".repeat(columns.size() - 1)).append("|\n");
        rows.forEach(this::row);
    }

    private void row(List<String> cells) {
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
