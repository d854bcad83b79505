package dev.casty.runtime.storage.file.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the file or directory that a path led to when it was opened.
 *
 * @param path leads through no symbolic links to directories, so that a deployment may replace those
 * @param key the device and inode, or null if the file system has no such key
 */
record FileIdentity(Path path, @Nullable Object key) {
    static FileIdentity of(Path path) throws IOException {
        var real = path.toRealPath();
        return new FileIdentity(real, keyOf(real));
    }

    /** Like {@link #of}, but keeps the name of a file that is itself a symbolic link. */
    static FileIdentity inDirectory(Path file) throws IOException {
        var parent = Objects.requireNonNullElse(file.toAbsolutePath().getParent(), file);
        var path = parent.toRealPath().resolve(String.valueOf(file.getFileName()));
        return new FileIdentity(path, keyOf(path));
    }

    private static @Nullable Object keyOf(Path path) throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
    }

    /** Returns a value that is equal for all paths of the file. */
    Object id() {
        return key == null ? path : key;
    }

    /** Returns the identity that the file has under another name in its directory. */
    FileIdentity renamedTo(String name) {
        return new FileIdentity(path.resolveSibling(name), key);
    }

    /** Checks that the path still leads to the same file. */
    void verify() throws FilesChangedException {
        Object current;
        try {
            current = keyOf(path);
        } catch (NoSuchFileException _) {
            throw new FilesChangedException(path + " was removed or renamed while the journal was open");
        } catch (IOException inconclusive) {
            return; // a failing disk is reported by the write
        }
        if (!Objects.equals(current, key)) {
            throw new FilesChangedException(path + " was replaced while the journal was open");
        }
    }
}
