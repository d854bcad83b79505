package dev.casty.cluster.certificates;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;

/** The directory that holds the files of a CA and its nodes: a certificate in NAME.pem and its key in NAME.key. */
record CertificateFolder(Path path) {
    static final String AUTHORITY = "authority";

    Path certificate(String name) {
        return path.resolve(name + ".pem");
    }

    Path key(String name) {
        return path.resolve(name + ".key");
    }

    /**
     * Writes both files or neither.
     *
     * @return whether the file system restricts the key to its owner
     */
    boolean write(String name, Credentials credentials) throws IOException {
        if (Files.exists(path) && !Files.isDirectory(path)) {
            throw new UsageException(path + " is a file, not a folder: choose another path");
        }
        Files.createDirectories(path);
        try {
            return writeBoth(name, credentials);
        } catch (FileAlreadyExistsException e) {
            throw new UsageException(e.getFile() + " already exists and was not overwritten: choose another "
                    + (name.equals(AUTHORITY) ? "folder" : "node name or folder")
                    + ", or move the existing files away if no node needs them");
        }
    }

    private boolean writeBoth(String name, Credentials credentials) throws IOException {
        boolean isPrivate = NewFile.writePrivate(key(name), credentials.keyPem());
        try {
            NewFile.write(certificate(name), credentials.certificatePem());
        } catch (IOException e) {
            Files.delete(key(name));
            throw e;
        }
        return isPrivate;
    }

    /** Prints a warning if other users can read the key. */
    static void warn(boolean isPrivate, Path key, PrintStream out) {
        if (!isPrivate) {
            out.println("Others can read " + key + ": its file system keeps nothing from anybody. Move it to one that"
                    + " does");
        }
    }

    /** Loads the CA from this directory. */
    CertificateAuthority authority() throws IOException {
        if (!Files.exists(certificate(AUTHORITY)) || !Files.exists(key(AUTHORITY))) {
            throw new UsageException("no certificate authority found in " + path + " (expected " + AUTHORITY
                    + ".pem and " + AUTHORITY + ".key): create one with `casty-certificates ca --folder " + path + "`");
        }
        try {
            return CertificateAuthority.of(read());
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new UsageException(certificate(AUTHORITY) + " and " + key(AUTHORITY)
                    + " were not created by `casty-certificates ca`: " + e.getMessage());
        }
    }

    private Credentials read() throws IOException, GeneralSecurityException {
        var bytes = new ByteArrayInputStream(Files.readAllBytes(certificate(AUTHORITY)));
        var certificate = CertificateFactory.getInstance("X.509").generateCertificate(bytes);
        var key = Pem.read(Pem.KEY, Files.readString(key(AUTHORITY)));
        return new Credentials(
                (X509Certificate) certificate,
                KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key)));
    }
}
