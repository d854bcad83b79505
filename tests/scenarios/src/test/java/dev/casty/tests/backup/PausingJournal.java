package dev.casty.tests.backup;

import dev.casty.journal.Due;
import dev.casty.journal.Entry;
import dev.casty.journal.FileJournal;
import dev.casty.journal.Journal;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import dev.casty.runtime.dispatch.Completions;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.CommitJournal;
import dev.casty.runtime.storage.journal.Cutting;
import dev.casty.runtime.storage.journal.ForwardingJournal;
import dev.casty.runtime.storage.journal.JournalCut;
import dev.casty.runtime.storage.journal.StateSink;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.SimulationInternals;
import dev.casty.tests.fixtures.Scratch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A journal in memory that takes part in backups as a file journal does, but in virtual time. The segments of its cuts are
 * real ones, which a file journal writes from its states.
 */
final class PausingJournal implements Journal {
    private static final int SEGMENT_BYTES = 64 << 10;

    /** The longest time until a request to pause takes effect, which makes the nodes pause at different times. */
    private static final int MAX_LAG_MILLIS = 200;

    private final MemoryJournal states;
    private final ClusterSimulation cluster;
    private final Path scratch;
    private final boolean pauses;
    private final SplittableRandom random;
    private @Nullable Opened opened;

    /** If {@code pauses} is false, the journal only pretends to, and continues to write. */
    PausingJournal(MemoryJournal states, ClusterSimulation cluster, int node, Path scratch, boolean pauses) {
        this.states = states;
        this.cluster = cluster;
        this.scratch = scratch;
        this.pauses = pauses;
        random = new SplittableRandom(cluster.seed() * 31 + node);
    }

    @Override
    public OpenJournal open() {
        opened = new Opened(states.open());
        return opened;
    }

    boolean isPaused() {
        return opened != null && opened.pausedFor != null;
    }

    int openCuts() {
        return opened == null ? 0 : opened.cuts.size();
    }

    private final class Opened extends ForwardingJournal implements CommitJournal {
        private final OpenJournal memory;
        private final Queue<Runnable> queued = new ArrayDeque<>();
        private final Set<Cut> cuts = new HashSet<>();
        private @Nullable Cut pausedFor;

        Opened(OpenJournal memory) {
            super(memory);
            this.memory = memory;
        }

        @Override
        public void append(String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
            CommitJournal.super.append(key, sequence, kind, payload, receipt);
        }

        @Override
        public void commit(Commit commit) {
            submit(() -> commit.submitTo(memory));
        }

        @Override
        public CompletableFuture<Stored> readAsync(String key) {
            return query(() -> memory.readAsync(key));
        }

        @Override
        public CompletableFuture<Due> due(long nowMillis, long againMillis, int max) {
            return query(() -> memory.due(nowMillis, againMillis, max));
        }

        private <T> CompletableFuture<T> query(Supplier<CompletableFuture<T>> query) {
            var result = new CompletableFuture<T>();
            submit(() -> Completions.forward(query.get(), result));
            return result;
        }

        private void submit(Runnable operation) {
            queued.add(operation);
            drain();
        }

        private void drain() {
            while (!queued.isEmpty() && (pausedFor == null || !pauses)) {
                queued.remove().run();
            }
        }

        @Override
        public boolean canCut() {
            return true;
        }

        @Override
        public JournalCut cut(long maxPauseNanos) {
            var cut = new Cut();
            cuts.add(cut);
            var lag = Duration.ofMillis(random.nextInt(MAX_LAG_MILLIS));
            SimulationInternals.schedule(cluster, lag, cut::pause);
            SimulationInternals.schedule(cluster, lag.plusNanos(maxPauseNanos), cut::resume);
            return cut;
        }

        @Override
        public void close() {
            memory.close();
            List.copyOf(cuts).forEach(Cut::close);
        }

        private final class Cut implements JournalCut {
            private final CompletableFuture<Segments> segments = new CompletableFuture<>();
            private final Map<Long, byte[]> files = new HashMap<>();
            private boolean isPausing = true;

            void pause() {
                if (isPausing) {
                    pausedFor = this;
                    segments.complete(writeFiles());
                }
            }

            private Segments writeFiles() {
                var folder = scratch.resolve(UUID.randomUUID().toString());
                try (var journal =
                        FileJournal.at(folder).segmentBytes(SEGMENT_BYTES).open()) {
                    var sink = new StateSink(journal);
                    memory.keys().stream()
                            .sorted()
                            .forEach(key -> sink.put(key, memory.read(key).entries()));
                    sink.flush();
                    try (var real = ((Cutting) journal).cut(0)) {
                        var range = real.segments().join();
                        for (long number = range.first(); number < range.first() + range.count(); number++) {
                            files.put(
                                    number, real.read(number, 0, SEGMENT_BYTES).join());
                        }
                        return range;
                    }
                } finally {
                    Scratch.delete(folder);
                }
            }

            @Override
            public CompletableFuture<Segments> segments() {
                return segments;
            }

            @Override
            public boolean isPausing() {
                return isPausing;
            }

            @Override
            public boolean resume() {
                boolean wasPausing = isPausing;
                isPausing = false;
                if (pausedFor == this) {
                    pausedFor = null;
                    drain();
                }
                return wasPausing;
            }

            /** Returns short chunks, so that a node can be killed while its journal is being copied. */
            @Override
            public CompletableFuture<byte[]> read(long segment, int offset, int maxBytes) {
                var file = files.get(segment);
                int end = Math.min(file.length, offset + Math.min(maxBytes, 4096));
                return CompletableFuture.completedFuture(Arrays.copyOfRange(file, offset, end));
            }

            @Override
            public void close() {
                resume();
                cuts.remove(this);
            }
        }
    }
}
