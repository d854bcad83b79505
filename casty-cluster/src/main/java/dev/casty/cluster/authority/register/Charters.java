package dev.casty.cluster.authority.register;

import dev.casty.cluster.transport.Loop;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.function.Consumer;

/**
 * Stores the newest voter configuration that this node has seen, and rejects requests made under older ones. This holds
 * across crashes, so two configurations whose majorities need not intersect can never both choose values. Runs on the
 * loop.
 */
public final class Charters {
    /** The journal key of the configuration. */
    public static final String KEY = "founding:/newest";

    private final OpenJournal journal;
    private final Loop loop;
    private Charter newest = Charter.NONE;
    private long records;
    /** Whether a write is in progress, or has failed and the record count has not been read back yet. */
    private boolean writing;

    private Charters(OpenJournal journal, Loop loop) {
        this.journal = journal;
        this.loop = loop;
    }

    /** Recovers the configuration from the journal. Blocks. */
    public static Charters open(OpenJournal journal, Loop loop) {
        var charters = new Charters(journal, loop);
        var stored = journal.read(KEY);
        charters.records = stored.sequence();
        if (!stored.entries().isEmpty()) {
            charters.newest = Charter.read(
                    Unpooled.wrappedBuffer(stored.entries().getLast().payload()));
        }
        return charters;
    }

    /** Returns the newest configuration in a journal, or {@link Charter#NONE}. Blocks. */
    public static Charter known(OpenJournal journal) {
        var stored = journal.read(KEY).entries();
        return stored.isEmpty()
                ? Founding.agreed(journal)
                : Charter.read(Unpooled.wrappedBuffer(stored.getLast().payload()));
    }

    /** Returns the journal entry that stores a configuration. */
    public static Entry entryOf(Charter charter) {
        var out = Unpooled.buffer();
        charter.write(out);
        return new Entry(Entry.Kind.SNAPSHOT, ByteBufUtil.getBytes(out));
    }

    /** Returns the newest durable configuration, or {@link Charter#NONE}. */
    public Charter newest() {
        return newest;
    }

    /** Stores the bootstrap configuration if there is none, which ties even a non-voter's journal to the cluster. */
    public void remember(Charter first) {
        if (newest.number() < 0 && !writing) {
            write(first, () -> {});
        }
    }

    /**
     * Runs a request once its configuration is durable here. The request is dropped if a write is in progress or fails;
     * the proposer will retry.
     *
     * @param refused receives the stored configuration if that is newer than the request's
     */
    public void obey(Charter asked, Runnable task, Consumer<Charter> refused) {
        if (newest.replaces(asked)) {
            refused.accept(newest);
        } else if (asked.number() <= Math.max(0, newest.number())) {
            task.run();
        } else if (!writing) {
            write(asked, task);
        }
    }

    private void write(Charter newer, Runnable task) {
        writing = true;
        var entry = entryOf(newer);
        journal.append(KEY, records + 1, entry.kind(), entry.payload(), new Receipt() {
            @Override
            public void safe() {
                loop.dispatch(() -> {
                    records++;
                    newest = newer;
                    writing = false;
                    task.run();
                });
            }

            @Override
            public void failed(JournalException cause) {
                loop.dispatch(Charters.this::reread);
            }
        });
    }

    /** Reads the record count back after a failed write. If that fails too, writing stays disabled. */
    private void reread() {
        var unused = journal.readAsync(KEY)
                .whenComplete((stored, failure) -> loop.dispatch(() -> {
                    if (stored != null) {
                        records = stored.sequence();
                        writing = false;
                    }
                }));
    }
}
