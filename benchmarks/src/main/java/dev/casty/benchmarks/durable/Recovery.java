package dev.casty.benchmarks.durable;

import dev.casty.benchmarks.fork.Reading;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/** Measures how fast the journal of {@link Baskets} is recovered, in MB per second. */
final class Recovery {
    /** The name of the reading for MB per second until the journal is open. */
    static final String OPEN = "open";
    /** MB per second until all actors have also recovered their state. */
    static final String ALL = "all";
    /** Like {@link #OPEN}, but for the second recovery in the same JVM. */
    static final String OPEN_AGAIN = "open-again";
    /** Like {@link #ALL}, but for the second recovery in the same JVM. */
    static final String AGAIN = "again";
    /** The total size of the segments, in MB. */
    static final String SIZE = "size";
    /** The number of actors. */
    static final String ACTORS = "actors";
    /** The size of one actor's state, in kB. */
    static final String STATE = "state";

    private static final double KILO = 1e3;
    private static final double MEGA = 1e6;
    private static final double NANOS = 1e9;
    private static final int READ_BYTES = 1 << 20;

    private Recovery() {}

    /** Measures Casty's recovery. */
    static List<Reading> measure(Path folder, DurableSizes sizes) throws IOException {
        double megabytes = JournalFiles.bytesOfSegments(folder) / MEGA;
        var readings = new ArrayList<Reading>();
        readings.add(new Reading(ACTORS, Baskets.actorCount(sizes)));
        readings.add(new Reading(STATE, Baskets.BYTES / KILO));
        readings.add(new Reading(SIZE, megabytes));
        recover(folder, sizes, megabytes, OPEN, ALL, readings);
        recover(folder, sizes, megabytes, OPEN_AGAIN, AGAIN, readings);
        return readings;
    }

    private static void recover(
            Path folder, DurableSizes sizes, double megabytes, String open, String all, List<Reading> readings) {
        long startNanos = System.nanoTime();
        try (var system = Baskets.open(folder)) {
            long opened = System.nanoTime();
            Baskets.read(system, sizes);
            long read = System.nanoTime();
            readings.add(new Reading(open, megabytes * NANOS / (opened - startNanos)));
            readings.add(new Reading(all, megabytes * NANOS / (read - startNanos)));
        }
    }

    /** Measures the baseline, which reads the same files sequentially and computes their checksum. */
    static List<Reading> readAndCheck(Path folder) throws IOException {
        double first = megabytesPerSecond(folder);
        return List.of(new Reading(ALL, first), new Reading(AGAIN, megabytesPerSecond(folder)));
    }

    private static double megabytesPerSecond(Path folder) throws IOException {
        long startNanos = System.nanoTime();
        var buffer = ByteBuffer.allocateDirect(READ_BYTES);
        var crc = new CRC32C();
        long bytes = 0;
        for (var segment : JournalFiles.segments(folder)) {
            try (var file = FileChannel.open(segment)) {
                while (file.read(buffer.clear()) >= 0) {
                    bytes += buffer.flip().remaining();
                    crc.update(buffer);
                }
            }
        }
        if (crc.getValue() == 0) {
            throw new IllegalStateException("nothing was read");
        }
        return bytes / MEGA * NANOS / (System.nanoTime() - startNanos);
    }
}
