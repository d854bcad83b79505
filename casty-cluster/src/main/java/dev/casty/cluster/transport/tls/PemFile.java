package dev.casty.cluster.transport.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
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
    private static final Pattern CERTIFICATE_START = Pattern.compile("-BEGIN [^-\\r\\n]*CERTIFICATE-");

    /** Such as {@code X509 CERTIFICATE}, which Netty 4.2.22 would skip, although earlier versions read it. */
    private static final Pattern OTHER_LABEL = Pattern.compile("(-BEGIN|-END) [A-Z0-9.]++ CERTIFICATE-");

    /** The tag of an ASN.1 sequence, with which every DER file starts. */
    private static final char DER_START = 0x30;

    static PemFile read(Path path) throws TlsFileException {
        try {
            var text = OTHER_LABEL
                    .matcher(Files.readString(path, StandardCharsets.ISO_8859_1))
                    .replaceAll("$1 CERTIFICATE-");
            return new PemFile(path, BLOCK.matcher(text).replaceAll(block -> "$1\n" + linesOf(block) + "\n"));
        } catch (NoSuchFileException e) {
            throw new TlsFileException(path, "the file does not exist", e);
        } catch (AccessDeniedException e) {
            throw new TlsFileException(path, "this process has no permission to read the file", e);
        } catch (IOException e) {
            throw new TlsFileException(path, "the file can't be read: " + e.getMessage(), e);
        }
    }

    private static String linesOf(MatchResult block) {
        return WHITESPACE.matcher(block.group(3).strip()).replaceAll("\n");
    }

    byte[] bytes() {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /**
     * Throws if the file is not PEM at all.
     *
     * @param converter the {@code openssl} command for this kind of file
     */
    void requirePem(String converter) throws TlsFileException {
        if (text.isBlank()) {
            throw fault("the file is empty");
        } else if (text.contains("B\0E\0G\0I\0N")) {
            throw fault("the file is encoded in UTF-16. Save it as ASCII or UTF-8");
        } else if (text.charAt(0) == DER_START && !text.contains("-BEGIN ")) {
            throw fault("the file is binary (DER or PKCS #12), but must be PEM. Convert DER with: openssl " + converter
                    + " -inform DER -in OLD -out NEW");
        } else if (text.contains("-\\n") || text.contains("-\\r\\n")) {
            throw fault("the file has the characters \\n in place of line breaks. Unescape it");
        } else if (!text.contains("-BEGIN ")) {
            throw fault("the file is not PEM, because it has no line that starts with -----BEGIN");
        }
    }

    /** Returns the file's certificates, of which there must be at least one. */
    List<X509Certificate> certificates() throws TlsFileException {
        requirePem("x509");
        var certificates = new ArrayList<X509Certificate>();
        for (var block : BLOCK.matcher(text).results().toList()) {
            if (block.group(2).endsWith("CERTIFICATE")) {
                certificates.add(parse(block.group(3), certificates.size() + 1));
            }
        }
        if (certificates.size() < CERTIFICATE_START.matcher(text).results().count()) {
            throw fault("a certificate lacks its END line, or has characters that are not Base64");
        } else if (certificates.isEmpty()) {
            throw fault("the file contains no certificate"
                    + (text.contains("PRIVATE KEY-") ? ", but a private key" : "")
                    + (text.contains("CERTIFICATE REQUEST-") ? ", but a signing request" : ""));
        }
        return certificates;
    }

    private X509Certificate parse(String base64, int number) throws TlsFileException {
        try {
            var der = new ByteArrayInputStream(Base64.getMimeDecoder().decode(base64));
            return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(der);
        } catch (CertificateException | IllegalArgumentException e) {
            throw new TlsFileException(path, "certificate " + number + " in the file is corrupt", e);
        }
    }

    /** Returns the content of the first PKCS #8 block. */
    byte[] pkcs8() throws TlsFileException {
        requirePem("pkey");
        var block = BLOCK.matcher(text)
                .results()
                .filter(each -> each.group(2).equals("PRIVATE KEY"))
                .findFirst()
                .orElseThrow(() -> fault("the key has characters that are not Base64"));
        try {
            return Base64.getMimeDecoder().decode(block.group(3));
        } catch (IllegalArgumentException e) {
            throw new TlsFileException(path, "the key is corrupt", e);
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
