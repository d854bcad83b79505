package dev.casty.cluster.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the tool's output and error messages. */
class MessagesTest {
    private static final String NODE = ": casty-certificates node --folder DIR --name NAME --host HOSTS [--days N]";

    @TempDir
    private Path folder;

    private void assertRefused(String message, String... args) {
        assertThat(ToolRun.of(folder, args)).isEqualTo(new ToolRun(2, "", "casty-certificates: " + message + "\n"));
    }

    private void assertNodeRefused(String message, String name, String host, String... more) {
        var args = new ArrayList<>(List.of("node", "--folder", folder.toString(), "--name", name, "--host", host));
        args.addAll(List.of(more));
        assertRefused(message, args.toArray(String[]::new));
    }

    @Test
    void theCreatedFilesAreReported() {
        ToolRun.of(folder, "help").expect("help");
        assertThat(ToolRun.of(folder, "node", "--help")).isEqualTo(ToolRun.of(folder, "help"));
        ToolRun.of(folder, "ca", "--folder", folder.toString()).expect("ca");
        ToolRun.of(folder, "node", "--folder", folder.toString(), "--name", "node-1", "--host", "h1,10.0.0.1,::1")
                .expect("node");
    }

    @Test
    void keysAreNeverPrinted() throws Exception {
        ToolRun.ca(folder);
        var run = ToolRun.of(folder, "node", "--folder", folder.toString(), "--name", "n", "--host", "h1");

        for (var key : List.of("authority.key", "n.key")) {
            Files.readAllLines(folder.resolve(key)).stream()
                    .filter(each -> !each.startsWith("-----"))
                    .forEach(each -> assertThat(run.out()).doesNotContain(each));
        }
        assertThat(new Credentials(
                                IssuedFiles.in(folder, "n").certificate(),
                                IssuedFiles.in(folder, "n").key())
                        .toString())
                .isEqualTo("the credentials of CN=n");
    }

    @Test
    void anUnknownCommandIsRejected() {
        assertRefused("missing command; expected one of ca, node, help. See `casty-certificates help`");
        assertRefused("unknown command 'cert'; expected one of ca, node, help", "cert");
    }

    @Test
    void optionsMustBeKnownAndHaveOneValue() {
        assertRefused(
                "--folder is missing, the folder for the files of the CA and its nodes: casty-certificates ca"
                        + " --folder DIR [--name NAME] [--days N]",
                "ca");
        assertRefused("--name is missing, the base name of the node's files" + NODE, "node", "--folder", "x");
        assertRefused(
                "--host is missing, the node's advertised hosts, such as node-1.example,10.0.0.5" + NODE,
                "node",
                "--folder",
                "x",
                "--name",
                "n");
        assertRefused("unknown option '--hosts'" + NODE, "node", "--hosts", "h1");
        assertRefused("unknown option 'NAME'" + NODE, "node", "NAME");
        assertRefused("--name needs a value" + NODE, "node", "--name");
        assertRefused("--name needs a value" + NODE, "node", "--name=");
        assertRefused("--name must not be repeated" + NODE, "node", "--name", "a", "--name", "b");
    }

    @Test
    void daysMustBeANumberInRange() {
        for (var days : List.of("0", "-1", "36501", "9999999999", "a year")) {
            assertRefused(
                    "--days must be between 1 and 36500, but was '" + days + "'",
                    "ca",
                    "--folder",
                    folder.toString(),
                    "--days",
                    days);
        }
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aNodeNameMustBeAValidFileName() {
        for (var name : List.of("../x", "a/b", ".x", "-x", "a b", "x".repeat(65))) {
            assertNodeRefused(
                    "--name is used for file names and must have at most 64 letters, digits, '-', '.' and '_',"
                            + " such as node-1, but was '" + name + "'",
                    name,
                    "h1");
        }
        assertNodeRefused(
                "the name 'authority' is reserved for the CA's files: give the node another name, such as node-1",
                "Authority",
                "h1");
        assertRefused(
                "--name must have at most 64 characters, but had 65", "ca", "--folder", "x", "--name", "x".repeat(65));
    }

    @Test
    void aHostIsANameOrAnAddress() {
        assertNodeRefused(
                "'10.0.0.300' is not a valid host: use a DNS name, such as node-1.example (in ASCII) or"
                        + " *.nodes.example, or an IP address, such as 10.0.0.5 or ::1, without a port or brackets",
                "n",
                "h1,10.0.0.300");
    }

    @Test
    void aNodeNeedsAnAuthority() {
        assertNodeRefused(
                "no certificate authority found in DIR (expected authority.pem and authority.key): create one with"
                        + " `casty-certificates ca --folder DIR`",
                "n",
                "h1");
    }

    @Test
    void invalidCaFilesAreRejected() throws IOException {
        var refused = "DIR/authority.pem and DIR/authority.key were not created by `casty-certificates ca`: ";
        ToolRun.ca(folder);
        ToolRun.node(folder, "n", "h1");

        copy("n.key", "authority.key");
        assertNodeRefused(refused + "the key does not match the certificate", "m", "h1");
        copy("n.pem", "authority.pem");
        assertNodeRefused(refused + "the certificate is not a CA certificate created by this tool", "m", "h1");
        Files.writeString(folder.resolve("authority.key"), "secret");
        assertNodeRefused(refused + "expected a PRIVATE KEY in PEM format", "m", "h1");
        assertThat(folder.resolve("m.key")).doesNotExist();
    }

    private void copy(String from, String to) throws IOException {
        Files.copy(folder.resolve(from), folder.resolve(to), StandardCopyOption.REPLACE_EXISTING);
    }

    @Test
    void anExpiredCaIsRejected() throws IOException {
        var now = Instant.now();
        var over = CertificateAuthority.create(
                "a", new Validity(now.minus(Duration.ofDays(2)), now.minus(Duration.ofDays(1))));
        new CertificateFolder(folder).write(CertificateFolder.AUTHORITY, over.credentials());

        assertNodeRefused(
                "the CA in DIR/authority.pem expired on DAY: create a new one in another folder, and let"
                        + " nodes trust both during the rotation (one file can hold several certificates)",
                "n",
                "h1");
    }

    @Test
    void theFolderMustNotBeAFile() throws IOException {
        var file = Files.writeString(folder.resolve("file"), "").toString();

        assertRefused("DIR/file is a file, not a folder: choose another path", "ca", "--folder", file);
    }

    @Test
    void aFolderThatCannotBeCreatedIsReported() throws IOException {
        var file = Files.writeString(folder.resolve("file"), "");

        assertThat(ToolRun.of(folder, "ca", "--folder", file.resolve("certs").toString())
                        .err())
                .startsWith("casty-certificates: the files can't be created: ")
                .contains("DIR/file");
    }
}
