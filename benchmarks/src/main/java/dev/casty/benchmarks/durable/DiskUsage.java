package dev.casty.benchmarks.durable;

import dev.casty.ActorSystem;
import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.workload.AskWindow;
import dev.casty.journal.Entry;
import dev.casty.journal.FileJournal;
import dev.casty.journal.OpenJournal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Measures the disk usage and live state size of {@value #ACTORS} actors after many changes of an {@code int}. */
final class DiskUsage {
    /** The name of the reading for the bytes on disk at the end. */
    static final String DISK = "disk";
    /** The peak number of bytes on disk during the run. */
    static final String PEAK = "peak";
    /** The total encoded size of every actor's latest snapshot. */
    static final String LIVE = "live";

    static final int ACTORS = 100;
    private static final int IN_FLIGHT = 512;
    /** The number of times that disk usage is sampled during the run. */
    private static final int SAMPLES = 200;

    private final Path folder;
    private final int characters;

    private DiskUsage(Path folder, int characters) {
        this.folder = folder;
        this.characters = characters;
    }

    /** Measures actors whose state also contains a constant string of the given length. */
    static List<Reading> measure(Path folder, int characters, DurableSizes sizes) throws IOException {
        return new DiskUsage(folder, characters).measure(sizes.changes());
    }

    private List<Reading> measure(int changes) throws IOException {
        long peak = change(changes);
        long disk = JournalFiles.bytes(folder);
        check(changes);
        return List.of(new Reading(DISK, disk), new Reading(PEAK, peak), new Reading(LIVE, live()));
    }

    private ActorSystem open() {
        return ActorSystem.builder().journal(FileJournal.at(folder)).build();
    }

    private static DocumentRef document(ActorSystem system, long number) {
        return system.actor("document-" + number % ACTORS, DocumentRef.spec());
    }

    /** Performs the changes and returns the peak disk usage in bytes. */
    private long change(int changes) throws IOException {
        long peak = 0;
        try (var system = open()) {
            for (int i = 0; i < ACTORS; i++) {
                document(system, i).ask(new Document.Write("x".repeat(characters)));
            }
            for (int part = 0; part < SAMPLES; part++) {
                AskWindow.ask(
                        IN_FLIGHT, changes / SAMPLES, i -> document(system, i).askAsync(new Document.Revise()));
                peak = Math.max(peak, JournalFiles.bytes(folder));
            }
        }
        return peak;
    }

    private void check(int changes) {
        try (var system = open()) {
            long sum = AskWindow.ask(IN_FLIGHT, ACTORS, i -> document(system, i).askAsync(new Document.Sum()));
            long expected = changes + (long) ACTORS * characters;
            if (sum != expected) {
                throw new IllegalStateException("the documents hold %,d instead of %,d".formatted(sum, expected));
            }
        }
    }

    private long live() {
        try (var journal = FileJournal.at(folder).open()) {
            return journal.keys().stream().mapToLong(key -> live(journal, key)).sum();
        }
    }

    private static long live(OpenJournal journal, String key) {
        return journal.read(key).entries().stream()
                .filter(entry -> entry.kind() == Entry.Kind.SNAPSHOT)
                .mapToLong(entry -> entry.payload().length)
                .sum();
    }
}
