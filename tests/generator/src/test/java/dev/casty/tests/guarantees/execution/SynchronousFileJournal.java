package dev.casty.tests.guarantees.execution;

import dev.casty.journal.Due;
import dev.casty.journal.Entry;
import dev.casty.journal.FileJournal;
import dev.casty.journal.Journal;
import dev.casty.journal.JournalException;
import dev.casty.journal.KeyPage;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.CommitJournal;
import dev.casty.runtime.storage.journal.ForwardingJournal;
import dev.casty.telemetry.JournalWrite;
import dev.casty.tests.fixtures.Scratch;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * A real file journal for the simulation. Each operation waits for the journal's threads while virtual time stands
 * still, so a seed still determines the run.
 */
final class SynchronousFileJournal implements Journal {
    private static final Path ROOT = Scratch.untilExit("casty-journals");
    private static final int SEGMENT_BYTES = 32 << 10;
    private static final AtomicInteger COUNT = new AtomicInteger();

    private final Path folder = ROOT.resolve("journal-" + COUNT.incrementAndGet());

    /** Small segments make even a short program fill and compact some. */
    @Override
    public OpenJournal open() {
        return new Opened(FileJournal.at(folder).segmentBytes(SEGMENT_BYTES).open());
    }

    private static final class Outcome extends CompletableFuture<Optional<JournalException>> implements Receipt {
        @Override
        public void safe() {
            complete(Optional.empty());
        }

        @Override
        public void failed(JournalException cause) {
            complete(Optional.of(cause));
        }
    }

    private static final class Opened extends ForwardingJournal implements CommitJournal {
        private final OpenJournal files;

        Opened(OpenJournal files) {
            super(files);
            this.files = files;
        }

        @Override
        public void append(String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
            CommitJournal.super.append(key, sequence, kind, payload, receipt);
        }

        @Override
        public void commit(Commit commit) {
            var outcome = new Outcome();
            commit.sealed().withReceipt(outcome).submitTo(files);
            outcome.join().ifPresentOrElse(commit.receipt()::failed, commit.receipt()::safe);
        }

        @Override
        public CompletableFuture<Stored> readAsync(String key) {
            return completed(files.readAsync(key));
        }

        @Override
        public CompletableFuture<Due> due(long nowMillis, long againMillis, int max) {
            return completed(files.due(nowMillis, againMillis, max));
        }

        @Override
        public CompletableFuture<KeyPage> listKeys(String prefix, String cursor, int limit) {
            return completed(files.listKeys(prefix, cursor, limit));
        }

        @Override
        public CompletableFuture<Long> countStates() {
            return completed(files.countStates());
        }

        /** A scrub can take longer than the simulation lets a thread block, so it continues in the background. */
        @Override
        public CompletableFuture<?> scrub() {
            var unused = super.scrub();
            return CompletableFuture.completedFuture(true);
        }

        /** The listener would run on a thread outside the simulation. */
        @Override
        public void onWrite(Consumer<JournalWrite> listener) {}

        private static <T> CompletableFuture<T> completed(CompletableFuture<T> future) {
            future.handle((result, failure) -> true).join();
            return future;
        }
    }
}
