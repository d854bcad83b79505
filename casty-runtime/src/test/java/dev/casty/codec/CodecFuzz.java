package dev.casty.codec;

import java.util.Arrays;

/**
 * A Jazzer target (profile {@code fuzz}) for the built-in codecs. The first byte of an input selects a codec, and the
 * second selects whether the rest is decoded directly or mutates one of the codec's sample values.
 */
public final class CodecFuzz {
    private static final int MIN_INPUT_BYTES = 3;

    private CodecFuzz() {}

    public static void fuzzerTestOneInput(byte[] input) {
        if (input.length < MIN_INPUT_BYTES) {
            return;
        }
        var sample = Samples.ALL.get((input[0] & 0xff) % Samples.ALL.size());
        var rest = Arrays.copyOfRange(input, 2, input.length);
        var written = sample.written();
        int which = (input[1] & 0xff) % (written.size() + 1);
        HostileBytesTest.read(sample, which == 0 ? rest : mutate(written.get(which - 1), rest), "Jazzer");
    }

    /** Mutates the bytes. Each pair of steps gives the distance from the previous mutation and the new value. */
    private static byte[] mutate(byte[] original, byte[] steps) {
        var bytes = original.clone();
        int at = 0;
        for (int step = 0; step + 1 < steps.length && bytes.length > 0; step += 2) {
            at = (at + (steps[step] & 0xff)) % bytes.length;
            bytes[at] = steps[step + 1];
        }
        return bytes;
    }
}
