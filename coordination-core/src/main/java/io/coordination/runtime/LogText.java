package io.coordination.runtime;

import java.util.regex.Pattern;

/** Makes text from another process safe for a log or an error message. Internal. */
public final class LogText {

    /** Control characters, line and paragraph separators, and the marks that change the direction of text. */
    private static final Pattern UNSAFE =
            Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}]");

    private LogText() {}

    /** {@return the text with a question mark for each character that could begin a line or hide a part of it} */
    public static String of(String text) {
        return UNSAFE.matcher(text).replaceAll("?");
    }
}
