package dev.casty.runtime.storage.file.disk;

import java.io.IOException;
import org.slf4j.LoggerFactory;

/**
 * Syncs a directory, so that file creations, renames and deletions are durable, if the file system supports that.
 * Windows can't open a directory, and some network file systems and container mounts can't sync one. Support is probed
 * with the first sync, before anything relies on it, so a later failure is a real disk error.
 */
interface DirectorySyncer {
    void run() throws IOException;

    /** Syncs the directory for the first time. Returns {@code sync} if that is supported, and otherwise a no-op. */
    static DirectorySyncer probe(DirectorySyncer sync, String directory) {
        try {
            sync.run();
            return sync;
        } catch (IOException e) {
            LoggerFactory.getLogger(DirectorySyncer.class)
                    .info(
                            "The directory {} can't be synced ({}); only its files are. After a power failure, a file"
                                    + " that was just created or renamed may be missing",
                            directory,
                            e.toString());
            return () -> {};
        }
    }
}
