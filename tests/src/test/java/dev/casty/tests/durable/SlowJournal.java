package dev.casty.tests.durable;

import dev.casty.journal.Draft;
import dev.casty.journal.Entry;
import dev.casty.journal.Journal;
import dev.casty.journal.JournalException;
import dev.casty.journal.JournalFullException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An in-memory journal that lets a test decide when each entry is written or rejected. */
final class SlowJournal implements Journal, OpenJournal {
    private static final String CLOSED = "the journal is closed";

    private final Map<String, List<Entry>> written = new HashMap<>();
    private final Map<String, Long> sequences = new HashMap<>();
    private final Deque<Append> waiting = new ArrayDeque<>();
    private boolean writesAtOnce = true;
    private boolean coalescing;
    private boolean closed;
    private volatile int maxPayloadBytes = Integer.MAX_VALUE;
    private int appends;
    /** The held reads, or null if reads complete immediately. */
    private @Nullable List<Read> held;

    private BiConsumer<String, Entry> reader = (key, entry) -> {};

    private @Nullable JournalException lost;

    private record Append(String key, long sequence, Supplier<Entry> entry, Receipt receipt) {}

    private record Read(String key, CompletableFuture<Stored> result) {}

    /** From now on reads wait for {@link #answerReads} or {@link #failReads}. */
    synchronized void holdReads() {
        held = new ArrayList<>();
    }

    synchronized int waitingReads() {
        return held == null ? 0 : held.size();
    }

    /** Completes the held reads, and stops holding new ones. */
    void answerReads() {
        takeReads().forEach(each -> each.result().complete(stored(each.key())));
    }

    /** Fails the held reads, and stops holding new ones. */
    void failReads(String reason) {
        takeReads().forEach(each -> each.result().completeExceptionally(new JournalException(reason)));
    }

    private synchronized List<Read> takeReads() {
        var taken = held == null ? List.<Read>of() : held;
        held = null;
        return taken;
    }

    private synchronized Stored stored(String key) {
        return new Stored(sequences.getOrDefault(key, 0L), List.copyOf(written.getOrDefault(key, List.of())));
    }

    /** Sets a listener that is called as each entry is written. */
    synchronized SlowJournal onWrite(BiConsumer<String, Entry> reader) {
        this.reader = reader;
        return this;
    }

    /** Simulates a loss of ownership, which invalidates everything read or appended so far. */
    synchronized void loseOwnership() {
        lost = new JournalException("it is somebody else's");
    }

    @Override
    public synchronized @Nullable JournalException lost(String key) {
        return lost;
    }

    /** Sets the maximum payload size that the journal reports. */
    SlowJournal take(int maxBytes) {
        maxPayloadBytes = maxBytes;
        return this;
    }

    @Override
    public int maxPayloadBytes(String key) {
        return maxPayloadBytes;
    }

    /** From now on entries wait for {@link #write} or {@link #refuse}. */
    synchronized SlowJournal hold() {
        writesAtOnce = false;
        return this;
    }

    /** Lets changes be coalesced with a held entry, as the file journal does. */
    synchronized SlowJournal allowCoalescing() {
        coalescing = true;
        return this;
    }

    /** Writes the held entries, and stops holding new ones. */
    void writeAll() {
        synchronized (this) {
            writesAtOnce = true;
        }
        while (write()) {
            // keep writing
        }
    }

    /** Writes the oldest held entry, or rejects it if its predecessor is missing. Returns false if none is held. */
    boolean write() {
        return writeOrRefuse(take(_ -> true));
    }

    /** Like {@link #write()}, but only for entries with this key. */
    boolean write(String key) {
        return writeOrRefuse(take(each -> each.key().equals(key)));
    }

    private synchronized @Nullable Append take(Predicate<Append> which) {
        var taken = waiting.stream().filter(which).findFirst();
        taken.ifPresent(waiting::remove);
        return taken.orElse(null);
    }

    private boolean writeOrRefuse(@Nullable Append next) {
        if (next == null) {
            return false;
        }
        if (keep(next)) {
            next.receipt().safe();
        } else {
            next.receipt().failed(new JournalException("entry " + next.sequence() + " follows none that was written"));
        }
        return true;
    }

    /** Rejects the oldest held entry. Returns false if none is held. */
    boolean refuseNext(String reason) {
        return refuse(take(_ -> true), reason);
    }

    /** Rejects the newest held entry out of order, as a closing journal may do. */
    boolean refuseLast(String reason) {
        Append last;
        synchronized (this) {
            last = waiting.pollLast();
        }
        return refuse(last, reason);
    }

    /** Rejects the oldest held entry because the disk is full. Returns false if none is held. */
    boolean refuseForSpace() {
        return refuse(take(_ -> true), new JournalFullException("no space left", null));
    }

    private static boolean refuse(@Nullable Append next, String reason) {
        return refuse(next, new JournalException(reason));
    }

    private static boolean refuse(@Nullable Append next, JournalException cause) {
        if (next != null) {
            next.receipt().failed(cause);
        }
        return next != null;
    }

    /** Rejects all held entries. */
    void refuse(String reason) {
        while (refuseNext(reason)) {
            // keep rejecting
        }
    }

    synchronized int waiting() {
        return waiting.size();
    }

    /** Returns the total payload size of the stored entries. */
    synchronized int bytes() {
        return written.values().stream()
                .flatMap(List::stream)
                .mapToInt(each -> each.payload().length)
                .sum();
    }

    /** Returns the number of appends so far. */
    synchronized int appends() {
        return appends;
    }

    /** Stores the entry, or returns false if its sequence number leaves a gap. */
    private synchronized boolean keep(Append append) {
        if (append.sequence() != sequences.getOrDefault(append.key(), 0L) + 1) {
            return false;
        }
        var entries = written.computeIfAbsent(append.key(), _ -> new ArrayList<>());
        var entry = append.entry().get();
        if (entry.kind() != Entry.Kind.CHANGE) {
            entries.clear();
        }
        if (entry.kind() != Entry.Kind.DELETION) {
            entries.add(entry);
        }
        sequences.put(append.key(), append.sequence());
        reader.accept(append.key(), entry);
        return true;
    }

    @Override
    public synchronized OpenJournal open() {
        closed = false;
        return this;
    }

    @Override
    public synchronized CompletableFuture<Stored> readAsync(String key) {
        if (held == null) {
            return CompletableFuture.completedFuture(stored(key));
        }
        var result = new CompletableFuture<Stored>();
        held.add(new Read(key, result));
        return result;
    }

    @Override
    public void append(String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
        append(new Append(key, sequence, () -> new Entry(kind, payload), receipt));
    }

    @Override
    public void append(String key, long sequence, Draft change) {
        if (isCoalescing()) {
            append(new Append(key, sequence, () -> new Entry(Entry.Kind.CHANGE, change.finish()), change));
        } else {
            OpenJournal.super.append(key, sequence, change);
        }
    }

    private synchronized boolean isCoalescing() {
        return coalescing;
    }

    private void append(Append append) {
        boolean now;
        boolean never;
        synchronized (this) {
            appends++;
            now = writesAtOnce;
            never = closed;
            waiting.add(append);
        }
        if (never) {
            refuse(CLOSED);
        } else if (now) {
            write();
        }
    }

    @Override
    public synchronized Set<String> keys() {
        return written.keySet().stream()
                .filter(key -> !written.get(key).isEmpty())
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        refuse(CLOSED);
    }
}
