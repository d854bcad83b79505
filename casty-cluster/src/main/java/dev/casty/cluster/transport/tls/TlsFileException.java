package dev.casty.cluster.transport.tls;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Thrown when one of a node's TLS files can't be used. The message names the file and its fault. */
final class TlsFileException extends IOException {
    private static final long serialVersionUID = 1;

    TlsFileException(Path file, String fault) {
        this(file, fault, null);
    }

    TlsFileException(Path file, String fault, @Nullable Throwable cause) {
        super(file + ": " + fault, cause);
    }
}
