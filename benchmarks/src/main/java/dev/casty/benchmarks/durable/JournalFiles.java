package dev.casty.benchmarks.durable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/** Lists and measures the files of a file journal. */
final class JournalFiles {
    private JournalFiles() {}

    /** Returns the segments, oldest first. */
    static List<Path> segments(Path folder) throws IOException {
        return all(folder).stream()
                .filter(file -> file.toString().endsWith(".segment"))
                .toList();
    }

    /** Returns the total size of the segments. */
    static long bytesOfSegments(Path folder) throws IOException {
        return bytes(segments(folder));
    }

    /** Returns the total size of all files, including the mark and segments that are still being created. */
    static long bytes(Path folder) throws IOException {
        return bytes(all(folder));
    }

    private static List<Path> all(Path folder) throws IOException {
        try (var files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }

    private static long bytes(List<Path> files) throws IOException {
        long bytes = 0;
        for (var file : files) {
            try {
                bytes += Files.size(file);
            } catch (NoSuchFileException _) {
                // The segment was deleted after the folder was listed.
            }
        }
        return bytes;
    }
}
