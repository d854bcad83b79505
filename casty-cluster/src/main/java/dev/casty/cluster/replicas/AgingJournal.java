package dev.casty.cluster.replicas;
import dev.casty.runtime.journal.ForwardingJournal;

import dev.casty.cluster.ownership.StoreAge;
import dev.casty.cluster.transport.Loop;
import dev.casty.journal.Due;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/**
 * A journal wrapper that keeps a generation number, which increases while the journal is being written to. If the
 * cluster has seen a higher generation, the journal was restored from a backup and lacks changes and promises that
 * other nodes rely on. Confined to the event loop.
 */
final class AgingJournal extends ForwardingJournal implements StoreAge {
    private static final String KEY = "store:/age";

    private final OpenJournal journal;
    private final Loop loop;
    private long age;
    private long records;
    /** Whether the journal was written to since the generation was last increased. */
    private boolean written;

    /** Blocks while it reads the stored generation. */
    AgingJournal(OpenJournal journal, Loop loop) {
        super(journal);
        this.journal = journal;
        this.loop = loop;
        var stored = journal.read(KEY);
        records = stored.sequence();
        if (!stored.entries().isEmpty()) {
            age = Unpooled.wrappedBuffer(stored.entries().getLast().payload()).readLong();
        }
    }

    /** Returns the stored generation, or 0 if none was ever written, as by earlier versions. */
    long age() {
        return age;
    }

    @Override
    public void grow(LongConsumer then) {
        if (!written) {
            then.accept(age);
            return;
        }
        written = false;
        long next = age + 1;
        var bytes = ByteBufUtil.getBytes(Unpooled.buffer().writeLong(next));
        journal.append(KEY, ++records, Entry.Kind.SNAPSHOT, bytes, new Receipt() {
            @Override
            public void safe() {
                loop.dispatch(() -> {
                    age = Math.max(age, next);
                    then.accept(next);
                });
            }

            @Override
            public void failed(JournalException cause) {
                loop.dispatch(() -> reread(then));
            }
        });
    }

    /** Keeps the generation after a failed write, so that a node with a full disk can still serve reads. */
    private void reread(LongConsumer then) {
        written = true;
        var unused = journal.readAsync(KEY)
                .whenComplete((stored, failure) -> loop.dispatch(() -> {
                    records = stored == null ? records : stored.sequence();
                    then.accept(age);
                }));
    }

    @Override
    public void append(String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
        written = true;
        journal.append(key, sequence, kind, payload, receipt);
    }
}
