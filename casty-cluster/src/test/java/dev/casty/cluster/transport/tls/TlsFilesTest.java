package dev.casty.cluster.transport.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.cluster.certificates.Pem;
import dev.casty.depth.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** PEM files load regardless of their whitespace, and an error names the one file that is at fault. */
@Slow
class TlsFilesTest {
    @TempDir
    private Path folder;

    private final TestAuthority authority = new TestAuthority("the cluster's");
    private TransportSecurity.MutualTls files;

    private enum Layout {
        TRAILING_SPACES(text -> text.replace("\n", " \t\n")),
        TRAILING_SPACES_ON_WINDOWS(text -> text.replace("\n", " \r\n")),
        INDENTED(text -> text.indent(4)),
        ONE_LINE(text -> text.replace('\n', ' ')),
        NO_LINE_BREAKS(text -> text.replace("\n", "")),
        BYTE_ORDER_MARK(text -> "\u00ef\u00bb\u00bf" + text),
        NOTES(text -> "Bag Attributes\n    friendlyName: $1\n" + text + "\n# renewed in May\n"),
        OLD_LABEL(text -> text.replace(" CERTIFICATE-", " X509 CERTIFICATE-")),
        OPENSSL_LABEL(text -> text.replace(" CERTIFICATE-", " TRUSTED CERTIFICATE-"));

        @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
        final UnaryOperator<String> change;

        Layout(UnaryOperator<String> change) {
            this.change = change;
        }
    }

    private enum Damage {
        EMPTY(text -> "\n", "in PEM format"),
        UTF_16(text -> new String(("\ufeff" + text).getBytes(UTF_16LE), ISO_8859_1), "in PEM format"),
        DER(text -> new String(Base64.getMimeDecoder().decode(bodyOf(text)), ISO_8859_1), "in PEM format"),
        ESCAPED(text -> text.replace("\n", "\\n"), "in PEM format"),
        WITHOUT_LABELS(TlsFilesTest::bodyOf, "in PEM format"),
        TRUNCATED(text -> text.substring(0, text.length() / 2), "in PEM format"),
        LINE_MISSING(text -> text.replaceFirst("\n.*\n", "\n"), "is corrupt");

        @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
        final UnaryOperator<String> change;

        final String fault;

        Damage(UnaryOperator<String> change, String fault) {
            this.change = change;
            this.fault = fault;
        }
    }

    private static String bodyOf(String pem) {
        return pem.replaceAll("-----[A-Z ]+-----", "");
    }

    @BeforeEach
    void issue() {
        files = authority.issue(folder, "127.0.0.1");
    }

    private List<Path> paths() {
        return List.of(files.certificate(), files.key(), files.authority());
    }

    private static String read(Path file) throws IOException {
        return Files.readString(file, ISO_8859_1);
    }

    private static void write(Path file, String text) throws IOException {
        Files.writeString(file, text, ISO_8859_1);
    }

    private TlsContexts load() {
        return new ReloadingContexts("casty", files, InstantSource.system()).current();
    }

    private void assertBlames(Path file, String fault) {
        assertThatThrownBy(this::load)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("casty cannot use TLS: " + file + ": ")
                .hasMessageContaining(fault)
                .hasMessageNotContainingAny(paths().stream()
                        .filter(each -> !each.equals(file))
                        .map(Path::toString)
                        .toArray(String[]::new));
    }

    @ParameterizedTest
    @EnumSource
    void theLayoutOfAFileDoesNotMatter(Layout layout) throws IOException {
        var expected = load().chain();
        for (var each : paths()) {
            write(each, layout.change.apply(read(each)));
        }

        assertThat(load().chain()).isEqualTo(expected);
    }

    @Test
    void oneFileMayHoldTheKeyAndTheWholeChain() throws IOException {
        write(files.certificate(), read(files.key()) + read(files.certificate()) + read(files.authority()));
        files = new TransportSecurity.MutualTls(
                files.certificate(), files.certificate(), files.authority(), files.reload());

        assertThat(load().chain()).hasSize(2);
    }

    @ParameterizedTest
    @EnumSource
    void aDamagedFileIsNamedWithItsFault(Damage damage) throws IOException {
        for (var each : paths()) {
            var intact = read(each);
            write(each, damage.change.apply(intact));

            assertBlames(each, damage.fault);
            write(each, intact);
        }
    }

    @Test
    void aKeyInPlaceOfTheCertificateIsNamed() throws IOException {
        write(files.certificate(), read(files.key()));

        assertBlames(files.certificate(), "no certificate in PEM format");
    }

    @Test
    void aReversedChainIsNamed() throws IOException {
        write(files.certificate(), read(files.authority()) + read(files.certificate()));

        assertBlames(files.certificate(), "The node's own must come first");
    }

    @Test
    void anUnrelatedCertificateInTheChainIsNamed() throws IOException {
        var other = authority.issue(folder.resolve("other"), "127.0.0.1");
        write(files.certificate(), read(files.certificate()) + read(other.certificate()));

        assertBlames(files.certificate(), "certificate 2 has not issued certificate 1");
    }

    @Test
    void theKeyOfAnotherCertificateIsNamed() throws IOException {
        write(
                files.key(),
                read(authority.issue(folder.resolve("other"), "127.0.0.1").key()));

        assertBlames(files.key(), "the key does not belong to the certificate of CN=a node");
    }

    @Test
    void anUnsupportedKeyAlgorithmIsNamed() throws IOException, GeneralSecurityException {
        var key = KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate();
        write(files.key(), Pem.write(Pem.KEY, key.getEncoded()));

        assertBlames(files.key(), "Ed25519 is not supported");
    }

    @Test
    void anotherCaIsNamed() throws IOException {
        var other = new TestAuthority("another").issue(folder.resolve("other"), "127.0.0.1");
        write(files.authority(), read(other.authority()));

        assertBlames(files.authority(), "lacks the CA that signed the node's certificate, which is CN=the cluster's");
    }

    @Test
    void anExpiredCertificateIsNamed() {
        files = authority.issue(folder, Duration.ofHours(-1), "127.0.0.1");

        assertBlames(files.certificate(), "the certificate of CN=a node expired at ");
    }
}
