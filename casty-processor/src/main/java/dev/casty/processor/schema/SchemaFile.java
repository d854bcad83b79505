package dev.casty.processor.schema;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.function.UnaryOperator;

/**
 * Reads and updates the baseline of the schema gate, a file that the compilations of several modules may use
 * concurrently.
 */
public record SchemaFile(Path path) {
    private static final int MAX_TRIES = 500;
    private static final long PAUSE_MILLIS = 20;

    /** The text of the file before and after an update. */
    public record Update(String before, String after, int newLines) {}

    /** Returns the file name, for use in messages. */
    public String name() {
        return String.valueOf(path.getFileName());
    }

    public boolean exists() {
        return Files.exists(path);
    }

    /**
     * Reads the file.
     *
     * @param createIfMissing whether a missing file counts as empty, because an update will create it
     */
    public Schema read(boolean createIfMissing) throws SchemaException {
        if (!createIfMissing && !exists()) {
            throw new SchemaException(
                    "cannot find the schema file " + path.toAbsolutePath(),
                    "compile once with -Acasty.schema.update=true to create it, and commit it;",
                    "or correct the path in -Acasty.schema=...");
        }
        try {
            return text().schema();
        } catch (IOException e) {
            throw unusable("read", e);
        }
    }

    /** Applies a change to the file's latest contents, creating it if necessary. */
    public Update update(UnaryOperator<Schema> change) throws SchemaException {
        try {
            try (var channel = FileChannel.open(lockFile(), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                lock(channel);
                return write(change);
            }
        } catch (IOException e) {
            throw unusable("write", e);
        }
    }

    private SchemaText text() throws IOException, SchemaException {
        return SchemaText.parse(exists() ? Files.readString(path) : "", name());
    }

    /** Replaces the file atomically, because other compilations read it without the lock. */
    private Update write(UnaryOperator<Schema> change) throws IOException, SchemaException {
        var target = exists() ? path.toRealPath() : path.toAbsolutePath();
        var previous = exists() ? Files.readString(path) : "";
        var current = SchemaText.parse(previous, name());
        var before = current.schema();
        var after = change.apply(before);
        var text = current.with(after);
        if (!text.equals(previous)) {
            var written = Files.writeString(target.resolveSibling(name() + ".new"), text);
            Files.move(written, target, StandardCopyOption.ATOMIC_MOVE);
        }
        return new Update(previous, text, after.missingIn(before).size());
    }

    /**
     * All schema files of a user share one lock file. It is never deleted, because another process may just have opened
     * it, and it is in the temporary directory so that it isn't committed by accident.
     */
    private static Path lockFile() {
        var user = System.getProperty("user.name", "").replaceAll("\\W", "_");
        return Path.of(System.getProperty("java.io.tmpdir"), "casty-schema-" + user + ".lock");
    }

    /** File locks are per process, so a second compilation in the same JVM gets an exception and has to retry. */
    private static void lock(FileChannel channel) throws IOException {
        for (int left = MAX_TRIES; ; left--) {
            try {
                channel.lock(); // released when the channel is closed
                return;
            } catch (OverlappingFileLockException e) {
                if (left == 0) {
                    throw new IOException("timed out waiting for another compilation to release the lock", e);
                }
                pause();
            }
        }
    }

    private static void pause() throws IOException {
        try {
            Thread.sleep(PAUSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private SchemaException unusable(String what, IOException cause) {
        return new SchemaException(
                "cannot " + what + " " + path.toAbsolutePath() + ": " + cause,
                "set -Acasty.schema=... to a UTF-8 text file, or to a path where one can be created");
    }
}
