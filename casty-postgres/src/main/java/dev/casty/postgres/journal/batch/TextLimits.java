package dev.casty.postgres.journal.batch;

/** Checks strings against the limits of PostgreSQL's {@code text} type. */
final class TextLimits {
    private TextLimits() {}

    /** Returns the length in UTF-8, or -1 if PostgreSQL can't store the string. */
    static int utf8Length(String text) {
        int bytes = 0;
        for (int i = 0; i < text.length(); i++) {
            char each = text.charAt(i);
            if (each == 0 || Character.isSurrogate(each) && !isPair(text, i)) {
                return -1;
            } else if (each < 0x80) {
                bytes++;
            } else if (each < 0x800) {
                bytes += 2;
            } else if (Character.isSurrogate(each)) {
                bytes += 4;
                i++;
            } else {
                bytes += 3;
            }
        }
        return bytes;
    }

    private static boolean isPair(String text, int at) {
        return at + 1 < text.length() && Character.isSurrogatePair(text.charAt(at), text.charAt(at + 1));
    }
}
