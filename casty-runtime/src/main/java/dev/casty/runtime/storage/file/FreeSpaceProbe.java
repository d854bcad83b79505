package dev.casty.runtime.storage.file;

import dev.casty.runtime.storage.file.disk.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Tests whether the disk has free space by writing a temporary file. The journal's own files are unsuitable, because
 * rewriting a rejected batch may reuse blocks that are already allocated.
 */
final class FreeSpaceProbe {
    private static final String FILE = "room.trial";

    private FreeSpaceProbe() {}

    /** Returns whether this many bytes can be written now. */
    static boolean succeeds(Storage storage, int bytes) {
        try (var file = storage.open(FILE)) {
            file.write(ByteBuffer.allocate(bytes), 0);
            file.force();
            return true;
        } catch (IOException _) {
            return false;
        } finally {
            delete(storage);
        }
    }

    private static void delete(Storage storage) {
        try {
            storage.delete(FILE);
        } catch (IOException _) {
            // The next probe overwrites the file.
        }
    }
}
