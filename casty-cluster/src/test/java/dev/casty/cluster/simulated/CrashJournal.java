package dev.casty.cluster.simulated;

import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.JournalFullException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** A simulated journal with sync latency, which loses unsynced entries in a crash and can reject entries at random. */
public final class CrashJournal implements OpenJournal {
    private static final long MAX_SYNC_NANOS = 3_000_000;

    private final VirtualScheduler scheduler;
    private final SplittableRandom random;
    private final List<Written> log = new ArrayList<>();
    private final Map<String, KeyState> state = new HashMap<>();
    private int synced;
    private int crashes;
    private boolean syncing;
    private double rejectionRate;

    private record Written(String key, long sequence, Entry entry, Receipt receipt) {}

    private static final class KeyState {
        private long sequence;
        private final List<Entry> entries = new ArrayList<>();
    }

    /** Creates an empty journal. */
    public CrashJournal(VirtualScheduler scheduler, SplittableRandom random) {
        this.scheduler = scheduler;
        this.random = random;
    }

    /** Rejects this fraction of entries from now on. */
    public void refuse(double share) {
        rejectionRate = share;
    }

    /** Simulates a power failure, which discards unsynced entries without completing their receipts. */
    public void crash() {
        crashes++;
        syncing = false;
        log.subList(synced, log.size()).clear();
        state.clear();
    }

    /** Returns the state of each key, and rebuilds it from the log after a crash. */
    private Map<String, KeyState> state() {
        if (state.isEmpty()) {
            log.forEach(this::keep);
        }
        return state;
    }

    private void keep(Written written) {
        var keyState = state.computeIfAbsent(written.key(), _ -> new KeyState());
        keyState.sequence = written.sequence();
        if (written.entry().kind() != Entry.Kind.CHANGE) {
            keyState.entries.clear();
        }
        if (written.entry().kind() != Entry.Kind.DELETION) {
            keyState.entries.add(written.entry());
        }
    }

    @Override
    public CompletableFuture<Stored> readAsync(String key) {
        var keyState = state().getOrDefault(key, new KeyState());
        return CompletableFuture.completedFuture(new Stored(keyState.sequence, keyState.entries));
    }

    @Override
    public void append(String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
        var known = state().getOrDefault(key, new KeyState());
        long last = sequence == 1 && known.entries.isEmpty() ? 0 : known.sequence;
        if (sequence != last + 1) {
            receipt.failed(new JournalException(key + ": " + sequence + " after " + last));
        } else if (random.nextDouble() < rejectionRate) {
            receipt.failed(new JournalFullException("refused", null));
        } else {
            var written = new Written(key, sequence, new Entry(kind, payload), receipt);
            log.add(written);
            keep(written);
            sync();
        }
    }

    private void sync() {
        if (!syncing) {
            syncing = true;
            int now = crashes;
            int upTo = log.size();
            scheduler.after(random.nextLong(MAX_SYNC_NANOS), () -> {
                if (crashes == now) {
                    synced(upTo);
                }
            });
        }
    }

    private void synced(int upTo) {
        syncing = false;
        int from = synced;
        synced = upTo;
        if (log.size() > upTo) {
            sync();
        }
        List.copyOf(log.subList(from, upTo)).forEach(each -> each.receipt().safe());
    }

    @Override
    public Set<String> keys() {
        return state().entrySet().stream()
                .filter(each -> !each.getValue().entries.isEmpty())
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public void close() {
        // Stay open, because the test reads the journal again.
    }
}
