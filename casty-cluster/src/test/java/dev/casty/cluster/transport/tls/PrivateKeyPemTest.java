package dev.casty.cluster.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the private key formats that certificate authorities produce. */
@Slow
class PrivateKeyPemTest {
    /** The length of the PKCS #8 prefix of an RSA key with two-byte lengths. */
    private static final int BEFORE_RSA = 26;

    private static String pem(String kind, byte[] content) {
        return "-----BEGIN " + kind + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content) + "\n-----END " + kind
                + "-----\n";
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static PrivateKey read(String algorithm, String pem) throws IOException, GeneralSecurityException {
        var text = new String(PrivateKeyPem.toPkcs8(bytes(pem)), StandardCharsets.US_ASCII);
        assertThat(text).startsWith("-----BEGIN PRIVATE KEY-----\n").endsWith("\n-----END PRIVATE KEY-----\n");
        var content = Base64.getMimeDecoder().decode(text.replaceAll("-----[A-Z ]+-----", ""));
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(content));
    }

    private static RSAPrivateCrtKey rsa(int bits) throws GeneralSecurityException {
        var pairs = KeyPairGenerator.getInstance("RSA");
        pairs.initialize(bits);
        return (RSAPrivateCrtKey) pairs.generateKeyPair().getPrivate();
    }

    @ParameterizedTest
    @ValueSource(ints = {1024, 2048})
    void aPkcs1KeyIsConverted(int bits) throws IOException, GeneralSecurityException {
        var key = rsa(bits);
        byte[] pkcs1 = Arrays.copyOfRange(key.getEncoded(), BEFORE_RSA, key.getEncoded().length);

        assertThat(read("RSA", pem("RSA PRIVATE KEY", pkcs1))).isEqualTo(key);
    }

    /** Builds an RFC 5915 key with a version, the private value and the curve, but no public key. */
    @ParameterizedTest
    @CsvSource({"secp256r1, 06082a8648ce3d030107", "secp384r1, 06052b81040022", "secp521r1, 06052b81040023"})
    void anEllipticCurveKeyIsConverted(String curve, String name) throws IOException, GeneralSecurityException {
        var pairs = KeyPairGenerator.getInstance("EC");
        pairs.initialize(new ECGenParameterSpec(curve), new SecureRandom());
        var key = (ECPrivateKey) pairs.generateKeyPair().getPrivate();
        int length = (key.getParams().getOrder().bitLength() + 7) / 8;
        var number = String.format("%0" + 2 * length + "x", key.getS());
        var inside = "020101" + hex(0x04, number) + hex(0xa0, name);

        var read = read("EC", curveBefore(name) + pem("EC PRIVATE KEY", fromHex(hex(0x30, inside))));

        assertThat(((ECPrivateKey) read).getS()).isEqualTo(key.getS());
        assertThat(((ECPrivateKey) read).getParams().getCurve())
                .isEqualTo(key.getParams().getCurve());
    }

    /** OpenSSL also writes the curve in a block before the key. */
    private static String curveBefore(String name) {
        return pem("EC PARAMETERS", fromHex(name));
    }

    private static String hex(int tag, String content) {
        int length = content.length() / 2;
        return "%02x".formatted(tag) + (length < 0x80 ? "" : "81") + "%02x".formatted(length) + content;
    }

    private static byte[] fromHex(String text) {
        return HexFormat.of().parseHex(text);
    }

    @Test
    void aPkcs8KeyIsUnchanged() throws IOException, GeneralSecurityException {
        var file = bytes("notes before it\n" + pem("PRIVATE KEY", rsa(1024).getEncoded()));

        assertThat(PrivateKeyPem.toPkcs8(file)).isEqualTo(file);
    }

    @Test
    void anUnusableKeyIsReportedWithAFix() {
        var password = pem("RSA PRIVATE KEY", new byte[100])
                .replace("KEY-----\n", "KEY-----\nProc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC,00\n\n");
        for (var file : new String[] {
            password,
            pem("ENCRYPTED PRIVATE KEY", new byte[100]),
            pem("OPENSSH PRIVATE KEY", new byte[100]),
            pem("EC PRIVATE KEY", fromHex("30060201010401ff"))
        }) {
            assertThatThrownBy(() -> PrivateKeyPem.toPkcs8(bytes(file)))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("openssl pkcs8 -topk8 -nocrypt");
        }
        assertThatThrownBy(() -> PrivateKeyPem.toPkcs8(bytes(pem("CERTIFICATE", new byte[100]))))
                .hasMessage("the file contains no private key in PEM format");
    }

    @Test
    void aCorruptKeyIsRefusedWithAReason() throws GeneralSecurityException {
        var whole = fromHex(hex(
                0x30, "020101" + hex(0x04, "%064x".formatted(BigInteger.TEN)) + "a00a06082a8648ce3d030107"));
        Seeds.forEach(Depth.scaled(10_000), seed -> {
            var chance = new SplittableRandom(seed);
            var damaged = Arrays.copyOf(whole, chance.nextInt(whole.length + 1));
            if (damaged.length > 0) {
                damaged[chance.nextInt(damaged.length)] = (byte) chance.nextInt();
            }
            try {
                PrivateKeyPem.toPkcs8(bytes(pem("EC PRIVATE KEY", damaged)));
            } catch (IOException expected) {
                assertThat(expected).hasMessageContaining("does not name its curve");
            }
        });
    }
}
