package dev.casty.cluster.certificates;

import java.io.PrintStream;

/** The usage text of {@code casty-certificates}. */
final class CertificateHelp {
    private static final String ALL = """
        casty-certificates creates the certificates with which cluster nodes authenticate each other (ClusterTls). Use it
        only for development and tests: the CA's key is stored unencrypted, and certificates can't be revoked.

          ca --folder DIR           creates a certificate authority (CA): DIR/authority.pem and DIR/authority.key
              --name NAME           its name (default: "Casty development authority")
              --days N              its validity (default: 3650)
          node --folder DIR --name NAME --host HOSTS
                                    creates a node certificate, signed by that CA: DIR/NAME.pem and DIR/NAME.key
              --host HOSTS          the node's DNS names and IP addresses, separated by commas
              --days N              its validity (default: 365), limited to the CA's
          help

        Keys are readable only by their owner. Existing files are never overwritten.
        Exit status: 0 on success; 2 on failure, which leaves no partial files.
        """;

    private CertificateHelp() {}

    static void print(PrintStream out) {
        out.print(ALL.replace("\n", System.lineSeparator()));
    }
}
