package dev.casty.benchmarks.fork;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Manages the folders that forks write to. */
public final class Folders {
    private Folders() {}

    /** Returns the folder for logs, thread dumps and the results of each part, creating it if necessary. */
    public static Path output() throws IOException {
        return Files.createDirectories(Path.of("target", "results")).toAbsolutePath();
    }
}
