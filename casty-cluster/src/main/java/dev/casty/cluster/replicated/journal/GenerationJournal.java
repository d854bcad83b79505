package dev.casty.cluster.replicated.journal;

import dev.casty.cluster.lease.StoreGeneration;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.transport.LoopReceipt;
import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.runtime.storage.journal.ForwardingJournal;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.function.LongConsumer;

/**
 * A journal wrapper that keeps a generation number, which increases while the journal is being written to. If the
 * cluster has seen a higher generation, the journal was restored from a backup and lacks changes and promises that
 * other nodes rely on. Confined to the event loop.
 */
public final class GenerationJournal extends ForwardingJournal implements StoreGeneration {
    private static final String KEY = "store:/age";

    private final OpenJournal journal;
    private final Loop loop;
    private long generation;
    private long sequence;
    /** Whether the journal was written to since the generation was last increased. */
    private boolean dirty;

    /** Blocks while it reads the stored generation. */
    public GenerationJournal(OpenJournal journal, Loop loop) {
        super(journal);
        this.journal = journal;
        this.loop = loop;
        var stored = journal.read(KEY);
        sequence = stored.sequence();
        generation = StorageId.numberIn(stored);
    }

    /** Returns the stored generation, or 0 if none was ever written. */
    long generation() {
        return generation;
    }

    @Override
    public void advance(LongConsumer callback) {
        if (!dirty) {
            callback.accept(generation);
            return;
        }
        dirty = false;
        long next = generation + 1;
        var bytes = ByteBufUtil.getBytes(Unpooled.buffer().writeLong(next));
        Runnable onDurable = () -> {
            generation = Math.max(generation, next);
            callback.accept(next);
        };
        var receipt = new LoopReceipt(loop, onDurable, cause -> resyncSequence(callback));
        journal.append(KEY, ++sequence, Entry.Kind.SNAPSHOT, bytes, receipt);
    }

    /** Keeps the generation after a failed write, so that a node with a full disk can still serve reads. */
    private void resyncSequence(LongConsumer callback) {
        dirty = true;
        var _ = journal.readAsync(KEY)
                .whenComplete((stored, failure) -> loop.dispatch(() -> {
                    sequence = stored == null ? sequence : stored.sequence();
                    callback.accept(generation);
                }));
    }

    @Override
    public void append(String key, long sequence, Entry.Kind kind, byte[] payload, Receipt receipt) {
        dirty = true;
        journal.append(key, sequence, kind, payload, receipt);
    }
}
