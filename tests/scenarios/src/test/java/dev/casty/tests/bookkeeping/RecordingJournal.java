package dev.casty.tests.bookkeeping;

import dev.casty.journal.Due;
import dev.casty.journal.Entry;
import dev.casty.journal.Journal;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.runtime.storage.journal.ForwardingJournal;
import dev.casty.runtime.storage.readmodel.WakeHolds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A journal in memory that records the entries, the reads and the keys that it has reported as due. */
final class RecordingJournal implements Journal {
    final List<Write> writes = new ArrayList<>();
    final List<String> reads = new ArrayList<>();
    final List<String> woken = new ArrayList<>();

    /** By default there are no snapshots, so that each entry is a change. */
    int snapshotThresholdBytes = Integer.MAX_VALUE;

    /** Whether wake times can be extended in memory, as on PostgreSQL. */
    boolean extendsHolds;

    private final MemoryJournal memory = new MemoryJournal();
    private @Nullable OpenJournal opened;

    record Write(String key, Entry.Kind kind, int bytes, long wakeMillis) {}

    /** Returns the changes of the keys that end with a text. */
    List<Write> changesOf(String suffix) {
        return writes.stream()
                .filter(each -> each.kind() == Entry.Kind.CHANGE && each.key().endsWith(suffix))
                .toList();
    }

    /** Returns the bookkeeping in an actor's stored state. */
    StateParts partsOf(String path) {
        return StateParts.read(
                Objects.requireNonNull(opened, "opened").read(path).entries());
    }

    @Override
    public OpenJournal open() {
        var open = memory.open();
        opened = open;
        var holds = new HashMap<String, Long>();
        return new ForwardingJournal(open) {
            @Override
            public void append(String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
                writes.add(new Write(key, kind, payload.length, WakeTime.of(payload)));
                holds.remove(key);
                open.append(key, sequence, kind, payload, receipt);
            }

            @Override
            public @Nullable WakeHolds wakeHolds() {
                return extendsHolds ? this::extend : null;
            }

            private boolean extend(String key, long untilMillis) {
                holds.put(key, untilMillis);
                return true;
            }

            @Override
            public int snapshotThresholdBytes() {
                return snapshotThresholdBytes;
            }

            @Override
            public CompletableFuture<Stored> readAsync(String key) {
                reads.add(key);
                return open.readAsync(key);
            }

            @Override
            public CompletableFuture<Due> due(long nowMillis, long againMillis, int max) {
                return open.due(nowMillis, againMillis, max).thenApply(due -> {
                    var keys = due.keys().stream()
                            .filter(key -> holds.getOrDefault(key, 0L) <= nowMillis)
                            .toList();
                    woken.addAll(keys);
                    return new Due(keys, due.nextMillis());
                });
            }
        };
    }
}
