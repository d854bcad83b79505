package dev.casty.cluster.transport.tls;

import dev.casty.cluster.certificates.CertificateAuthority;
import dev.casty.cluster.certificates.HostName;
import dev.casty.cluster.certificates.Validity;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;

/** A certificate authority for tests, which also issues certificates that are expired or name invalid hosts. */
public final class TestAuthority {
    private final CertificateAuthority authority;

    public TestAuthority(String name) {
        authority = CertificateAuthority.create(name, untilAfterNow(Duration.ofDays(9)));
    }

    private static Validity untilAfterNow(Duration length) {
        var now = Instant.now();
        return new Validity(now.minus(Duration.ofDays(2)), now.plus(length));
    }

    /** Writes the TLS files for a node with these hosts, overwriting existing ones. */
    public TransportSecurity.MutualTls issue(Path folder, String... hosts) {
        return issue(folder, Duration.ofDays(1), hosts);
    }

    /** Issues a certificate that is valid from two days ago until {@code validFor} from now. */
    public TransportSecurity.MutualTls issue(Path folder, Duration validFor, String... hosts) {
        var names = Stream.of(hosts).map(TestAuthority::hostName).toList();
        var node = authority.issue("a node", names, untilAfterNow(validFor));
        return new TransportSecurity.MutualTls(
                write(folder.resolve("node.pem"), node.certificatePem()),
                write(folder.resolve("node.key"), node.keyPem()),
                write(folder.resolve("ca.pem"), authority.credentials().certificatePem()),
                Duration.ofMillis(50));
    }

    private static HostName hostName(String host) {
        return NetUtil.createByteArrayFromIpAddressString(host) != null ? HostName.ip(host) : HostName.dns(host);
    }

    private static Path write(Path file, String content) {
        try {
            Files.createDirectories(file.getParent());
            return Files.writeString(file, content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
