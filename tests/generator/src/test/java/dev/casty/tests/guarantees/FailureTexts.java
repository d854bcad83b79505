package dev.casty.tests.guarantees;

import java.util.regex.Pattern;

/**
 * Masks the one intended difference between the styles: the text of a failure names a message as the user wrote it.
 * Such a text is stored with a delivery that has failed, and with a call that was withdrawn.
 */
final class FailureTexts {
    private static final String NAME = "\\w*(Worker|Gateway|Account|Ledger|Name)(Op)?[.$]\\w+";
    private static final Pattern MESSAGE = Pattern.compile(NAME);

    /** The MessagePack header of such a text, with its length. */
    private static final Pattern HEADER =
            Pattern.compile("(?s)(?:\\xD9(.)|\\xDA(..))(?=dev\\.casty\\.[\\w.]+: |[\\w:/,-]+ has no reply to )");

    /** The short string with the name of the message that precedes such a text. */
    private static final Pattern LABEL = Pattern.compile("[\\xA0-\\xBF]" + NAME + "\\z");

    private FailureTexts() {}

    static boolean occurIn(String bytes) {
        return HEADER.matcher(bytes).find();
    }

    static String mask(String text) {
        return MESSAGE.matcher(text).replaceAll("a message");
    }

    /** Masks the texts among stored bytes, and drops their lengths. All other bytes remain, also the stored names. */
    static String maskStored(String bytes) {
        var masked = new StringBuilder();
        var header = HEADER.matcher(bytes);
        int end = 0;
        while (header.find(end)) {
            masked.append(LABEL.matcher(bytes.substring(end, header.start())).replaceFirst(""));
            var length = header.group(1) == null ? header.group(2) : header.group(1);
            end = header.end() + length.chars().reduce(0, (high, low) -> high << 8 | low);
            masked.append(mask(bytes.substring(header.end(), end)));
        }
        return masked.append(bytes, end, bytes.length()).toString();
    }
}
