package dev.casty.runtime.storage.file.disk;

import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Syncs a directory, so that file creations, renames and deletions are durable, if the file system supports that.
 * Windows can't open a directory, and some network file systems and container mounts can't sync one. Support is probed
 * with the first sync, before anything relies on it, so a later failure is a real disk error.
 */
final class DirectorySyncer {
    private static final Logger LOG = LoggerFactory.getLogger(DirectorySyncer.class);

    private final Sync sync;
    private final boolean isSupported;

    /** Opens a directory and syncs it. */
    interface Sync {
        void run() throws IOException;
    }

    private DirectorySyncer(Sync sync, boolean isSupported) {
        this.sync = sync;
        this.isSupported = isSupported;
    }

    /** Syncs the directory for the first time, and remembers whether that is supported. */
    static DirectorySyncer probe(Sync sync, String directory) {
        try {
            sync.run();
            return new DirectorySyncer(sync, true);
        } catch (IOException e) {
            LOG.info(
                    "The directory {} can't be synced ({}); only its files are. After a power failure, a file that was"
                            + " just created or renamed may be missing",
                    directory,
                    e.toString());
            return new DirectorySyncer(sync, false);
        }
    }

    void run() throws IOException {
        if (isSupported) {
            sync.run();
        }
    }
}
