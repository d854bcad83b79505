package dev.casty.runtime.storage.file.disk;

import java.io.IOException;

/** Thrown when another program has removed, replaced or taken over the files of an open journal. */
public final class FilesChangedException extends IOException {
    private static final long serialVersionUID = 1;

    public FilesChangedException(String message) {
        super(message);
    }
}
