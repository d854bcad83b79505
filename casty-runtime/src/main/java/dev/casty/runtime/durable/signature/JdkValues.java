package dev.casty.runtime.durable.signature;

import dev.casty.codec.Codec;
import dev.casty.codec.Codecs;
import dev.casty.codec.Unpacker;

/**
 * Decodes JDK value types that can only be recognized by their signature, such as a date that is stored as a number.
 */
public final class JdkValues {
    private JdkValues() {}

    /** Whether a signature letter stands for such a type. */
    public static boolean supports(char letter) {
        return "CNEUuidltnofpymsz".indexOf(letter) >= 0;
    }

    public static Object read(char letter, Unpacker in) {
        return codec(letter).read(in);
    }

    private static Codec<?> codec(char letter) {
        return switch (letter) {
            case 'C' -> Codecs.CHARACTER;
            case 'N' -> Codecs.BIG_INTEGER;
            case 'E' -> Codecs.BIG_DECIMAL;
            case 'U' -> Codecs.UUID;
            case 'u' -> Codecs.DURATION;
            case 'i' -> Codecs.INSTANT;
            case 'd' -> Codecs.LOCAL_DATE;
            case 'l' -> Codecs.LOCAL_DATE_TIME;
            case 't' -> Codecs.LOCAL_TIME;
            case 'n' -> Codecs.MONTH_DAY;
            case 'o' -> Codecs.OFFSET_DATE_TIME;
            case 'f' -> Codecs.OFFSET_TIME;
            case 'p' -> Codecs.PERIOD;
            case 'y' -> Codecs.YEAR;
            case 'm' -> Codecs.YEAR_MONTH;
            case 's' -> Codecs.ZONE_OFFSET;
            case 'z' -> Codecs.ZONED_DATE_TIME;
            default ->
                throw new IllegalArgumentException("the signature letter " + letter + " does not need a JDK codec");
        };
    }
}
