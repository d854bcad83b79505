package dev.casty.cluster.certificates;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;

/** The {@code ca} command, which creates a certificate authority and writes its files. */
record CaCommand(CertificateFolder folder, String name, Duration validFor) implements CertificateCommand {
    static final String SYNOPSIS = "ca --folder DIR [--name NAME] [--days N]";
    static final String DEFAULT_NAME = "Casty development authority";
    static final int DEFAULT_DAYS = 3650;

    CaCommand {
        if (name.length() > CertificateAuthority.MAX_NAME) {
            throw new UsageException("--name must have at most " + CertificateAuthority.MAX_NAME
                    + " characters, but had " + name.length());
        }
    }

    @Override
    public void run(PrintStream out) throws IOException {
        var authority = CertificateAuthority.create(name, Validity.fromNow(validFor));
        boolean isPrivate = folder.write(CertificateFolder.AUTHORITY, authority.credentials());
        out.println(folder.certificate(CertificateFolder.AUTHORITY) + ": the certificate of " + name
                + ", for all nodes; valid until " + authority.validity().lastDay());
        out.println(folder.key(CertificateFolder.AUTHORITY)
                + ": its private key. Keep it off the nodes, because it can admit any node");
        CertificateFolder.warn(isPrivate, folder.key(CertificateFolder.AUTHORITY), out);
    }
}
