package dev.casty.runtime.storage.file.disk;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/**
 * The directory in which a file journal keeps its files. Creations, renames and deletions are durable after
 * {@link #force}, and a file's contents after {@link StorageFile#force}.
 */
public interface Storage {
    /** Returns the names of all files. */
    List<String> list() throws IOException;

    /** Opens a file for reading and writing, creating it if necessary. */
    StorageFile open(String name) throws IOException;

    /** Renames a file atomically, replacing any file with the new name. */
    void rename(String from, String to) throws IOException;

    void delete(String name) throws IOException;

    /** Makes all creations, renames and deletions so far durable. */
    void force() throws IOException;

    /**
     * Locks the directory for exclusive use until the result is closed.
     *
     * @throws IOException if the directory is already locked
     */
    Closeable lock(String name) throws IOException;

    /** Returns whether other programs can change the files, so that an open journal must watch them. */
    default boolean isExposed() {
        return false;
    }

    /** Checks that the locked directory still exists and that no other process has locked it, and locks it again. */
    default void renewLock() throws FilesChangedException {}

    /** Returns the free space in bytes, or NaN if it is unknown. */
    default double usableBytes() {
        return Double.NaN;
    }

    /** Returns a file's name as error messages should show it. */
    String describe(String name);
}
