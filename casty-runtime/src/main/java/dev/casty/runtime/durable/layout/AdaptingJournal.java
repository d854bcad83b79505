package dev.casty.runtime.durable.layout;

import dev.casty.codec.CodecException;
import dev.casty.journal.Due;
import dev.casty.journal.Entry;
import dev.casty.journal.KeyPage;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.SharedJournal;
import dev.casty.journal.Stored;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.CommitEntry;
import dev.casty.runtime.storage.commit.CommitJournal;
import dev.casty.runtime.storage.journal.ForwardingJournal;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Presents a shared journal that both modes have used as if this process's mode had written all of it. A state stays
 * under the key and in the framing with which it was created, so turning clustering on or off rewrites nothing, and
 * can't be interrupted halfway. Keys that belong to no actor pass through unchanged. Thread-safe.
 *
 * <p>Normally all states are in the {@linkplain JournalLayout#home home layout}. A stored journal may have both, so a
 * read may find a state in the other one. Its sequence number is then reported with {@link #AWAY} added. Every append
 * continues from the number that was read, which leads it to the same key without a table of such actors.
 */
public class AdaptingJournal extends ForwardingJournal implements CommitJournal, StoredPaths {
    /** Far above any real sequence number, and round, because the dashboard displays the sum. */
    static final long AWAY = 1_000_000_000_000_000L;

    private final OpenJournal journal;
    private final JournalLayout layout;
    private final StateFinder finder;

    protected AdaptingJournal(OpenJournal journal, JournalLayout layout) {
        super(journal);
        this.journal = journal;
        this.layout = layout;
        finder = new StateFinder(journal, layout);
    }

    /** Opens a journal for a single process. Blocks. */
    public static OpenJournal open(SharedJournal shared) {
        var journal = shared.open();
        var layout = examine(shared, journal, Layout.STANDALONE);
        return layout == null ? journal : new AdaptingJournal(journal, layout);
    }

    /** Returns {@link JournalLayout#of}, and closes the journal if that fails. */
    protected static @Nullable JournalLayout examine(SharedJournal shared, OpenJournal journal, Layout own) {
        try {
            return JournalLayout.of(journal, own, shared.supportsBothModes());
        } catch (RuntimeException e) {
            try (journal) {
                throw e;
            }
        }
    }

    @Override
    public final String storedPath(String path) {
        return layout.own().has(path) ? layout.keyOf(path, layout.homeOf(path)) : path;
    }

    /**
     * Returns whether the entries of a single process may be stored in a cluster's layout. A state must then begin with
     * a snapshot, and each snapshot must have the spec.
     */
    public static boolean needsSpecs(@Nullable OpenJournal journal) {
        return journal instanceof AdaptingJournal adapting && adapting.layout.adopts();
    }

    @Override
    public final CompletableFuture<Stored> readAsync(String key) {
        return layout.own().has(key)
                ? finder.find(key).thenApply(found -> convert(key, found))
                : journal.readAsync(key);
    }

    private Stored convert(String path, StateFinder.Found found) {
        var stored = found.stored();
        long sequence = stored.sequence() + (found.layout() == layout.homeOf(path) ? 0 : AWAY);
        try {
            return new Stored(
                    sequence,
                    found.layout() == layout.own()
                            ? stored.entries()
                            : EntryConverter.convertAll(stored.entries(), layout.own()));
        } catch (CodecException | IndexOutOfBoundsException e) {
            throw new AmbiguousStateException(
                    "the stored state of " + layout.keyOf(path, found.layout()) + " is not in Casty's format: " + e);
        }
    }

    @Override
    public final void append(String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
        CommitJournal.super.append(key, sequence, kind, payload, receipt);
    }

    @Override
    public final void commit(Commit commit) {
        commit.map(this::asStored).submitTo(journal);
    }

    private CommitEntry asStored(CommitEntry entry) {
        var path = entry.key();
        if (!layout.own().has(path)) {
            return entry;
        }
        boolean isAway = entry.sequence() > AWAY;
        var stored = isAway ? layout.homeOf(path).other() : layout.homeOf(path);
        var content = stored == layout.own()
                ? entry.content()
                : entry.content()
                        .converted(
                                payload -> EntryConverter.convert(new Entry(entry.kind(), payload), stored)
                                        .payload(),
                                EntryConverter.MAX_CHANGE_OVERHEAD);
        return new CommitEntry(
                entry.claim(),
                layout.keyOf(path, stored),
                entry.sequence() - (isAway ? AWAY : 0),
                entry.kind(),
                content,
                entry.isOutdated());
    }

    @Override
    public final Set<String> keys() {
        return journal.keys().stream().map(layout::pathOf).collect(Collectors.toUnmodifiableSet());
    }

    /** Lists the keys of one layout after the other. A cursor is the index of the layout's prefix and its own cursor. */
    @Override
    public final CompletableFuture<KeyPage> listKeys(String prefix, String cursor, int limit) {
        var prefixes = layout.keyPrefixesOf(prefix);
        int index = cursor.isEmpty() ? 0 : cursor.charAt(0) - '0';
        return journal.listKeys(prefixes.get(index), cursor.isEmpty() ? "" : cursor.substring(1), limit)
                .thenApply(page -> new KeyPage(
                        page.keys().stream().map(layout::pathOf).toList(),
                        !page.isLast()
                                ? index + page.next()
                                : index + 1 < prefixes.size() ? String.valueOf(index + 1) : ""));
    }

    @Override
    public final CompletableFuture<Due> due(long nowMillis, long againMillis, int max) {
        return journal.due(nowMillis, againMillis, max).thenApply(this::withPaths);
    }

    /** Replaces keys by paths. Without adoption, the other mode's actors are not woken. */
    protected final Due withPaths(Due due) {
        return new Due(
                due.keys().stream()
                        .map(layout::pathOf)
                        .filter(layout.own()::has)
                        .toList(),
                due.nextMillis());
    }
}
