package dev.casty.cluster.transport.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The text of a PEM file. Its blocks may contain any whitespace, as in the lax syntax of RFC 7468 §3, so a file may have
 * trailing spaces, be indented, or be on one line.
 *
 * @param text the file's bytes, with the whitespace in each block replaced by line breaks, and with the standard label
 *     on each certificate
 */
record PemFile(Path path, String text) {
    private static final Pattern BLOCK = Pattern.compile("(-BEGIN ([^-\\r\\n]*+)-++)([A-Za-z0-9+/=\\s]++)(?=-++END )");
    private static final Pattern WHITESPACE = Pattern.compile("\\s++");

    /** Such as {@code X509 CERTIFICATE}, which Netty 4.2.22 would skip. */
    private static final Pattern OTHER_LABEL = Pattern.compile("(-BEGIN|-END) [A-Z0-9.]++ CERTIFICATE-");

    static PemFile read(Path path) throws TlsFileException {
        try {
            var text = OTHER_LABEL
                    .matcher(Files.readString(path, StandardCharsets.ISO_8859_1))
                    .replaceAll("$1 CERTIFICATE-");
            return new PemFile(path, BLOCK.matcher(text).replaceAll(block -> "$1\n" + linesOf(block) + "\n"));
        } catch (IOException e) {
            throw new TlsFileException(path, "the file can't be read: " + e, e);
        }
    }

    private static String linesOf(MatchResult block) {
        return WHITESPACE.matcher(block.group(3).strip()).replaceAll("\n");
    }

    byte[] bytes() {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Returns the file's certificates, of which there must be at least one. */
    List<X509Certificate> certificates() throws TlsFileException {
        var certificates = new ArrayList<X509Certificate>();
        for (var der : blocks("CERTIFICATE")) {
            try {
                var factory = CertificateFactory.getInstance("X.509");
                certificates.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(der)));
            } catch (CertificateException e) {
                throw new TlsFileException(path, "a certificate in the file is corrupt: " + e.getMessage(), e);
            }
        }
        return certificates;
    }

    /** Returns the content of the first PKCS #8 block. */
    byte[] pkcs8() throws TlsFileException {
        return blocks("PRIVATE KEY").getFirst();
    }

    private List<byte[]> blocks(String label) throws TlsFileException {
        try {
            var blocks = BLOCK.matcher(text)
                    .results()
                    .filter(each -> each.group(2).equals(label))
                    .map(each -> Base64.getMimeDecoder().decode(each.group(3)))
                    .toList();
            if (blocks.isEmpty()) {
                throw fault("the file contains no " + label.toLowerCase(Locale.ROOT) + " in PEM format");
            }
            return blocks;
        } catch (IllegalArgumentException e) {
            throw new TlsFileException(path, "the file is corrupt: " + e.getMessage(), e);
        }
    }

    TlsFileException fault(String description) {
        return new TlsFileException(path, description);
    }

    /** Never reveals a key. */
    @Override
    public String toString() {
        return path.toString();
    }
}
