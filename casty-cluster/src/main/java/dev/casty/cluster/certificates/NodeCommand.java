package dev.casty.cluster.certificates;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@code node} command, which issues a node's certificate and key and writes their files. */
record NodeCommand(CertificateFolder folder, String name, List<HostName> hosts, Duration validFor)
        implements CertificateCommand {
    static final String SYNOPSIS = "node --folder DIR --name NAME --host HOSTS [--days N]";
    static final int DEFAULT_DAYS = 365;

    private static final Pattern FILE_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");

    NodeCommand {
        if (!FILE_NAME.matcher(name).matches() || name.length() > CertificateAuthority.MAX_NAME) {
            throw new UsageException(
                    "--name is used for file names and must have at most " + CertificateAuthority.MAX_NAME
                            + " letters, digits, '-', '.' and '_', such as node-1, but was '" + name + "'");
        }
        if (name.equalsIgnoreCase(CertificateFolder.AUTHORITY)) {
            throw new UsageException("the name '" + CertificateFolder.AUTHORITY
                    + "' is reserved for the CA's files: give the node another name, such as node-1");
        }
    }

    /** Parses a comma-separated list of hosts. */
    static List<HostName> hosts(String list) {
        return Stream.of(list.split(",", -1))
                .map(each -> HostName.parse(each.strip()))
                .toList();
    }

    @Override
    public void run(PrintStream out) throws IOException {
        var authority = folder.authority();
        var validity = Validity.fromNow(validFor).noLongerThan(authority.validity());
        if (validity.isExpired()) {
            throw new UsageException("the CA in " + folder.certificate(CertificateFolder.AUTHORITY) + " expired on "
                    + validity.lastDay() + ": create a new one in another folder, and let nodes trust both during the"
                    + " rotation (one file can hold several certificates)");
        }
        boolean isPrivate = folder.write(name, authority.issue(name, hosts, validity));
        print(validity, out);
        CertificateFolder.warn(isPrivate, folder.key(name), out);
    }

    private void print(Validity validity, PrintStream out) {
        var reachedAt = hosts.stream().map(HostName::toString).collect(Collectors.joining(", "));
        out.println(folder.certificate(name) + ": the certificate of the node at " + reachedAt + "; valid until "
                + validity.lastDay());
        out.println(folder.key(name) + ": its key, for this node only");
        out.println("The node needs these two files and " + folder.certificate(CertificateFolder.AUTHORITY)
                + ". Configure it with:");
        out.println("  .tls(new ClusterTls(" + java(folder.certificate(name)) + ", " + java(folder.key(name)) + ", "
                + java(folder.certificate(CertificateFolder.AUTHORITY)) + "))");
    }

    private static String java(Path file) {
        return "Path.of(\"" + file.toString().replace("\\", "\\\\") + "\")";
    }
}
