package dev.casty.tests.deliveries;

import dev.casty.journal.Entry;
import dev.casty.journal.Journal;
import dev.casty.journal.JournalException;
import dev.casty.journal.JournalFullException;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import dev.casty.runtime.storage.journal.ForwardingJournal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A journal that simulates a machine crash before a given entry. The next run recovers the earlier entries. */
final class StoppingJournal implements Journal {
    private final MemoryJournal memory = new MemoryJournal();
    private int left = Integer.MAX_VALUE;
    private String refused = "";
    private String full = "";
    private String held = "";
    private final Deque<Runnable> waiting = new ArrayDeque<>();

    private @Nullable OpenJournal opened;

    /** Returns the entries that the running system has written for an actor. */
    Stored read(String path) {
        return Objects.requireNonNull(opened, "no system runs").read(path);
    }

    /** Crashes after this many entries of the next run. */
    void stopAfter(int entries) {
        left = entries;
    }

    /** Rejects the next entry of this actor. */
    void refuseNext(String path) {
        refused = path;
    }

    /** Like {@link #refuseNext}, but reports a full disk, so the actor backs off before it recovers its state. */
    void fillUp(String path) {
        full = path;
    }

    /** Holds back this actor's entries from now on. */
    void hold(String path) {
        held = path;
    }

    /** Writes the oldest held entry. */
    void write() {
        waiting.remove().run();
    }

    /** Writes all held entries, and stops holding new ones. */
    void resume() {
        held = "";
        while (!waiting.isEmpty()) {
            write();
        }
    }

    boolean hasStopped() {
        return left == 0;
    }

    @Override
    public OpenJournal open() {
        var open = memory.open();
        opened = open;
        return new ForwardingJournal(open) {
            @Override
            public void append(String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
                if (left == 0) {
                    receipt.failed(new JournalException("the machine has stopped"));
                } else if (key.equals(refused)) {
                    refused = "";
                    receipt.failed(new JournalException("there is no room"));
                } else if (key.equals(full)) {
                    full = "";
                    receipt.failed(new JournalFullException("the disk is full", null));
                } else if (key.equals(held)) {
                    waiting.add(() -> open.append(key, sequence, kind, payload, receipt));
                } else {
                    left--;
                    open.append(key, sequence, kind, payload, receipt);
                }
            }

            @Override
            public CompletableFuture<Stored> readAsync(String key) {
                return left == 0
                        ? CompletableFuture.failedFuture(new JournalException("the machine has stopped"))
                        : open.readAsync(key);
            }

            @Override
            public boolean wakesActors() {
                return true;
            }
        };
    }
}
