package dev.casty.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.cluster.certificates.CertificateAuthority;
import dev.casty.cluster.certificates.Credentials;
import dev.casty.cluster.certificates.HostName;
import dev.casty.cluster.certificates.Validity;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the dashboard over HTTPS. */
class TlsTest {
    private final Validity validity =
            new Validity(Instant.now().minus(Duration.ofDays(1)), Instant.now().plus(Duration.ofDays(1)));
    private final CertificateAuthority authority = CertificateAuthority.create("shop", validity);
    private final Credentials own = issue();

    @AutoClose
    private final ActorSystem system = ActorSystem.create();

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"CERTIFICATE", "X509 CERTIFICATE", "TRUSTED CERTIFICATE"})
    void aClientThatTrustsTheAuthorityIsServed(String label) throws Exception {
        try (var dashboard = start(own.certificatePem().replace("CERTIFICATE-", label + "-"), own.keyPem());
                var client = HttpClient.newBuilder().sslContext(trusting()).build()) {
            var response =
                    client.send(HttpRequest.newBuilder(dashboard.address()).build(), BodyHandlers.ofString());

            assertThat(dashboard.address()).hasScheme("https");
            assertThat(response.statusCode()).isEqualTo(200);
        }
    }

    @Test
    void aFileWithoutACertificateFailsTheStart() {
        assertThatThrownBy(() -> start(own.keyPem(), own.keyPem()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("node.pem");
    }

    @Test
    void aFileWithoutAKeyFailsTheStart() {
        assertThatThrownBy(() -> start(own.certificatePem(), own.certificatePem()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("node.key");
    }

    private Credentials issue() {
        return authority.issue("node", List.of(HostName.dns("localhost")), validity);
    }

    private Dashboard start(String certificatePem, String keyPem) throws IOException {
        return Dashboard.builder()
                .bind("localhost", 0)
                .tls(
                        Files.writeString(folder.resolve("node.pem"), certificatePem),
                        Files.writeString(folder.resolve("node.key"), keyPem))
                .start(system);
    }

    private SSLContext trusting() throws GeneralSecurityException, IOException {
        var store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        store.setCertificateEntry("authority", authority.credentials().certificate());
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        var context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
