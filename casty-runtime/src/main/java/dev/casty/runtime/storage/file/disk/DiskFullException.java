package dev.casty.runtime.storage.file.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Thrown when a write fails because the disk is full. The data may be partly written, and it is safe to retry. */
public final class DiskFullException extends IOException {
    private static final long serialVersionUID = 1;

    /** The English messages of Linux, macOS and Windows. In other cases, the free space decides. */
    private static final List<String> MESSAGES =
            List.of("no space left", "quota exceeded", "not enough space", "disk is full");

    public DiskFullException(IOException cause) {
        super(cause.getMessage(), cause);
    }

    /** Wraps the failure of a write of the given size if the disk is full, and otherwise returns it unchanged. */
    static IOException wrapIfDiskFull(IOException failure, Path path, long bytes) {
        return isDiskFull(failure, path, bytes) ? new DiskFullException(failure) : failure;
    }

    private static boolean isDiskFull(IOException failure, Path path, long bytes) {
        var text = String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT);
        if (MESSAGES.stream().anyMatch(text::contains)) {
            return true;
        }
        try {
            return Files.getFileStore(path).getUsableSpace() < bytes;
        } catch (IOException unknown) {
            return false;
        }
    }
}
