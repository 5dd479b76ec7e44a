package io.coordination.work.internal;

/** Measures text as UTF-8 without encoding it. */
public final class Utf8 {

    private Utf8() {}

    public static int length(CharSequence text) {
        int length = 0;
        for (int i = 0; i < text.length(); i++) {
            length += length(text.charAt(i));
        }
        return length;
    }

    /** Each half of a surrogate pair counts as two bytes. */
    public static int length(char unit) {
        if (unit < 0x80) {
            return 1;
        }
        return unit < 0x800 || Character.isSurrogate(unit) ? 2 : 3;
    }
}
