package dev.casty.cluster.certificates;

import java.util.Base64;

/** Encodes and decodes the PEM text format (RFC 7468). */
public final class Pem {
    public static final String KEY = "PRIVATE KEY";

    private static final int LINE = 64;

    private Pem() {}

    public static String write(String kind, byte[] content) {
        var lines = Base64.getMimeEncoder(LINE, new byte[] {'\n'}).encodeToString(content);
        return begin(kind) + lines + "\n" + end(kind);
    }

    /**
     * Decodes the output of {@link #write}.
     *
     * @throws IllegalArgumentException if the text has any other form
     */
    static byte[] read(String kind, String text) {
        var found = text.replace("\r", "");
        if (!found.startsWith(begin(kind)) || !found.endsWith(end(kind))) {
            throw new IllegalArgumentException("expected a " + kind + " in PEM format");
        }
        var lines =
                found.substring(begin(kind).length(), found.length() - end(kind).length());
        return Base64.getMimeDecoder().decode(lines);
    }

    private static String begin(String kind) {
        return "-----BEGIN " + kind + "-----\n";
    }

    private static String end(String kind) {
        return "-----END " + kind + "-----\n";
    }
}
