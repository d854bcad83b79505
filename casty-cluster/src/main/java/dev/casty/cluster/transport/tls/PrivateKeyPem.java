package dev.casty.cluster.transport.tls;

import dev.casty.cluster.certificates.Der;
import dev.casty.cluster.certificates.Pem;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Pattern;

/**
 * Converts a PEM private key to PKCS #8 (RFC 5958), the only format that the JDK reads. PKCS #8 wraps the older formats
 * for RSA (PKCS #1, RFC 8017) and elliptic curves (RFC 5915), preceded by an algorithm identifier.
 */
final class PrivateKeyPem {
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z ]*PRIVATE KEY)-----(.*?)-----END \\1-----", Pattern.DOTALL);
    private static final String TO_PKCS8 =
            "convert it to unencrypted PKCS #8: openssl pkcs8 -topk8 -nocrypt -in OLD -out NEW";

    private static final int INTEGER = 0x02;
    private static final int OCTETS = 0x04;
    private static final int SEQUENCE = 0x30;
    /** The tag of the curve in an RFC 5915 key. */
    private static final int PARAMETERS = 0xa0;

    /** The OID 1.2.840.113549.1.1.1, with null parameters. */
    private static final byte[] RSA = {6, 9, 0x2a, (byte) 0x86, 0x48, (byte) 0x86, (byte) 0xf7, 0x0d, 1, 1, 1, 5, 0};
    /** The OID 1.2.840.10045.2.1, which is followed by the curve. */
    private static final byte[] ELLIPTIC_CURVE = {6, 7, 0x2a, (byte) 0x86, 0x48, (byte) 0xce, 0x3d, 2, 1};

    private PrivateKeyPem() {}

    /** Thrown when the key can't be used. The message explains how to fix it. */
    static final class UnusableKeyException extends IOException {
        private static final long serialVersionUID = 1;

        private UnusableKeyException(String message) {
            super(message);
        }

        private UnusableKeyException(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /**
     * Returns the key as a PKCS #8 PEM file.
     *
     * @throws UnusableKeyException if the key is missing, encrypted, corrupt or in an unsupported format
     */
    static byte[] toPkcs8(byte[] pem) throws UnusableKeyException {
        var text = new String(pem, StandardCharsets.ISO_8859_1);
        var block = BLOCK.matcher(text);
        if (!block.find()) {
            throw new UnusableKeyException("the file contains no private key in PEM format");
        }
        var kind = block.group(1);
        var content = block.group(2);
        if (kind.startsWith("ENCRYPTED") || content.contains("ENCRYPTED")) {
            throw new UnusableKeyException("the key is protected by a password, which is not supported; " + TO_PKCS8);
        }
        return switch (kind) {
            case "PRIVATE KEY" -> pem;
            case "RSA PRIVATE KEY" -> pkcs8(Der.sequence(RSA), decode(content));
            case "EC PRIVATE KEY" -> {
                var key = decode(content);
                yield pkcs8(Der.sequence(ELLIPTIC_CURVE, curveOf(key)), key);
            }
            default ->
                throw new UnusableKeyException("the key has the unsupported format \"" + kind + "\"; " + TO_PKCS8);
        };
    }

    private static byte[] decode(String content) throws UnusableKeyException {
        try {
            return Base64.getMimeDecoder().decode(content);
        } catch (IllegalArgumentException e) {
            throw new UnusableKeyException("the key file is corrupt: " + e.getMessage(), e);
        }
    }

    private static byte[] pkcs8(byte[] algorithm, byte[] key) {
        var version = Der.integer(BigInteger.ZERO);
        var content = Der.sequence(version, algorithm, Der.octets(key));
        return Pem.write(Pem.KEY, content).getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Returns the curve's identifier, which follows the version and the private value. */
    private static byte[] curveOf(byte[] key) throws UnusableKeyException {
        try {
            var parts = content(SEQUENCE, ByteBuffer.wrap(key));
            content(INTEGER, parts);
            content(OCTETS, parts);
            var curve = content(PARAMETERS, parts);
            return Arrays.copyOfRange(key, curve.position(), curve.limit());
        } catch (BufferUnderflowException | ArithmeticException | IllegalArgumentException e) {
            throw new UnusableKeyException("the key does not name its curve; " + TO_PKCS8, e);
        }
    }

    /** Reads the content of the next DER value (X.690 §8.1), which must have the given tag. */
    private static ByteBuffer content(int tag, ByteBuffer in) {
        if ((in.get() & 0xff) != tag) {
            throw new IllegalArgumentException("expected a value with tag " + tag);
        }
        int length = in.get() & 0xff;
        if (length >= 0x80) {
            int bytes = length - 0x80;
            length = 0;
            for (int i = 0; i < bytes; i++) {
                length = Math.addExact(Math.multiplyExact(length, 0x100), in.get() & 0xff);
            }
        }
        int end = Math.addExact(in.position(), length);
        var content = in.duplicate().limit(end);
        in.position(end);
        return content;
    }
}
