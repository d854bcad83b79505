package dev.casty.cluster.certificates;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Creates files without ever overwriting one, and deletes a file again if writing it fails. */
final class NewFile {
    private static final Set<PosixFilePermission> OWNER =
            EnumSet.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

    private NewFile() {}

    /**
     * Creates a file.
     *
     * @throws FileAlreadyExistsException if it exists, in which case it is left unchanged
     */
    static void write(Path file, String content) throws IOException {
        Files.createFile(file);
        fill(file, content);
    }

    /**
     * Creates a file that only its owner can read, restricting access before any content is written.
     *
     * @return false if the file system can't restrict access
     * @throws FileAlreadyExistsException if it exists, in which case it is left unchanged
     */
    static boolean writePrivate(Path file, String content) throws IOException {
        boolean isPrivate = isPosix(file) ? createPosix(file) : createOther(file);
        fill(file, content);
        return isPrivate;
    }

    private static boolean isPosix(Path file) {
        return Files.getFileAttributeView(file, PosixFileAttributeView.class) != null;
    }

    /** Reads the permissions back, because some file systems, such as FAT, silently ignore them. */
    private static boolean createPosix(Path file) throws IOException {
        Files.createFile(file, PosixFilePermissions.asFileAttribute(OWNER));
        return OWNER.containsAll(Files.getPosixFilePermissions(file));
    }

    /** Uses an access control list, as on Windows. */
    private static boolean createOther(Path file) throws IOException {
        Files.createFile(file);
        var acl = Files.getFileAttributeView(file, AclFileAttributeView.class);
        if (acl != null) {
            restrictToOwner(acl);
        }
        return acl != null;
    }

    static void restrictToOwner(AclFileAttributeView acl) throws IOException {
        acl.setAcl(List.of(AclEntry.newBuilder()
                .setType(AclEntryType.ALLOW)
                .setPrincipal(acl.getOwner())
                .setPermissions(EnumSet.allOf(AclEntryPermission.class))
                .build()));
    }

    private static void fill(Path file, String content) throws IOException {
        try {
            Files.writeString(file, content);
        } catch (IOException e) {
            Files.deleteIfExists(file);
            throw e;
        }
    }
}
