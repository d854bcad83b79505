package dev.casty.cluster.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostnameMatcherTest {
    @TempDir
    private Path files;

    private X509Certificate certificate(String... names) throws IOException, GeneralSecurityException {
        var file = new TestAuthority("ca").issue(files, names).certificate();
        try (var in = Files.newInputStream(file)) {
            return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
        }
    }

    @Test
    void namesAreComparedIgnoringCase() throws Exception {
        var certificate = certificate("Node-1.example");

        assertThat(HostnameMatcher.matches(certificate, "node-1.EXAMPLE")).isTrue();
        assertThat(HostnameMatcher.matches(certificate, "node-1.example.")).isTrue();
        assertThat(HostnameMatcher.matches(certificate, "node-2.example")).isFalse();
        assertThat(HostnameMatcher.matches(certificate, "x.node-1.example")).isFalse();
    }

    @Test
    void aWildcardMatchesOneLabel() throws Exception {
        var certificate = certificate("*.nodes.example", "*.com");

        assertThat(HostnameMatcher.matches(certificate, "a.nodes.example")).isTrue();
        assertThat(HostnameMatcher.matches(certificate, "a.b.nodes.example")).isFalse();
        assertThat(HostnameMatcher.matches(certificate, "nodes.example")).isFalse();
        assertThat(HostnameMatcher.matches(certificate, ".nodes.example")).isFalse();
        assertThat(HostnameMatcher.matches(certificate, "casty.com")).isFalse();
    }

    @Test
    void addressesAreComparedAsNumbers() throws Exception {
        var certificate = certificate("10.0.0.5", "::1");

        assertThat(HostnameMatcher.matches(certificate, "10.0.0.5")).isTrue();
        assertThat(HostnameMatcher.matches(certificate, "0:0:0:0:0:0:0:1")).isTrue();
        assertThat(HostnameMatcher.matches(certificate, "10.0.0.6")).isFalse();
    }

    /** Otherwise the owner of a DNS name could impersonate an IP address. */
    @Test
    void aDnsNameNeverMatchesAnIpAddress() throws Exception {
        assertThat(HostnameMatcher.matches(certificate("*.0.0.5"), "10.0.0.5")).isFalse();
    }

    @Test
    void theSubjectIsIgnored() throws Exception {
        assertThat(HostnameMatcher.matches(certificate("other.example"), "a node"))
                .isFalse();
    }
}
