package dev.casty.tests.guarantees.execution;

import dev.casty.journal.Entry;
import dev.casty.journal.Journal;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.CommitJournal;
import dev.casty.runtime.storage.journal.ForwardingJournal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A journal whose contents can be copied and replaced between two runs of a system. */
final class RestorableJournal implements Journal {
    private final Supplier<Journal> empty;
    private Journal journal;
    private Runnable beforeOpen = () -> {};
    private final JournalObserver observer;

    RestorableJournal(Supplier<Journal> empty, JournalObserver observer) {
        this.empty = empty;
        journal = empty.get();
        this.observer = observer;
    }

    /** Passes a copy of the contents to the task before the journal is next opened. Its edits take effect. */
    void whileClosed(Consumer<Map<String, List<Entry>>> task) {
        beforeOpen = () -> {
            var contents = contents();
            var before = Map.copyOf(contents);
            task.accept(contents);
            if (!contents.equals(before)) {
                replace(contents);
            }
        };
    }

    @Override
    public OpenJournal open() {
        beforeOpen.run();
        beforeOpen = () -> {};
        var open = journal.open();
        observer.opened(open);
        return new Observed(open);
    }

    private Map<String, List<Entry>> contents() {
        var contents = new TreeMap<String, List<Entry>>();
        try (var open = journal.open()) {
            open.keys().forEach(key -> contents.put(key, open.read(key).entries()));
        }
        return contents;
    }

    private void replace(Map<String, List<Entry>> contents) {
        journal = empty.get();
        try (var open = journal.open()) {
            contents.forEach((key, entries) -> {
                long sequence = 0;
                for (var entry : entries) {
                    open.append(key, ++sequence, entry.kind(), entry.payload(), new MustSucceed());
                }
            });
        }
    }

    private final class Observed extends ForwardingJournal implements CommitJournal {
        private final OpenJournal open;

        Observed(OpenJournal open) {
            super(open);
            this.open = open;
        }

        @Override
        public void append(String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
            CommitJournal.super.append(key, sequence, kind, payload, receipt);
        }

        @Override
        public void commit(Commit commit) {
            var sealed = commit.sealed();
            observer.committed(sealed);
            sealed.submitTo(open);
        }
    }

    private static final class MustSucceed implements Receipt {
        @Override
        public void safe() {}

        @Override
        public void failed(JournalException cause) {
            throw cause;
        }
    }
}
