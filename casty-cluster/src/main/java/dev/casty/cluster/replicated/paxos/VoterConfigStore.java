package dev.casty.cluster.replicated.paxos;

import dev.casty.cluster.storage.VoterConfig;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.transport.LoopReceipt;
import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Stored;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Stores the newest voter configuration that this node has seen, and rejects requests made under older ones. This holds
 * across crashes, so two configurations whose majorities need not intersect can never both choose values. Runs on the
 * loop.
 */
public final class VoterConfigStore {
    /** The journal key of the configuration. */
    public static final String KEY = "founding:/newest";

    private final OpenJournal journal;
    private final Loop loop;
    private VoterConfig newest = VoterConfig.NONE;
    private long recordCount;
    /** Whether a write is in progress, or has failed and the record count has not been read back yet. */
    private boolean writing;

    /** Recovers the configuration from the journal. Blocks. */
    public VoterConfigStore(OpenJournal journal, Loop loop) {
        this.journal = journal;
        this.loop = loop;
        var stored = journal.read(KEY);
        recordCount = stored.sequence();
        if (!stored.entries().isEmpty()) {
            newest = VoterConfig.read(
                    Unpooled.wrappedBuffer(stored.entries().getLast().payload()));
        }
    }

    /** Returns the newest configuration in a journal, or {@link VoterConfig#NONE}. Blocks. */
    public static VoterConfig readNewest(OpenJournal journal) {
        return newestIn(journal::read);
    }

    /** Like {@link #readNewest}, for a function that reads a key. */
    public static VoterConfig newestIn(Function<String, Stored> journal) {
        var stored = journal.apply(KEY).entries();
        return stored.isEmpty()
                ? VoterBootstrap.readCommitted(journal)
                : VoterConfig.read(Unpooled.wrappedBuffer(stored.getLast().payload()));
    }

    /** Returns the journal entry that stores a configuration. */
    public static Entry entryOf(VoterConfig config) {
        var out = Unpooled.buffer();
        config.write(out);
        return new Entry(Entry.Kind.SNAPSHOT, ByteBufUtil.getBytes(out));
    }

    /** Returns the newest durable configuration, or {@link VoterConfig#NONE}. */
    public VoterConfig newest() {
        return newest;
    }

    /** Stores the bootstrap configuration if there is none, which ties even a non-voter's journal to the cluster. */
    public void storeInitial(VoterConfig first) {
        if (newest.number() < 0 && !writing) {
            write(first, () -> {});
        }
    }

    /**
     * Runs a request once its configuration is durable here. The request is dropped if a write is in progress or fails;
     * the proposer will retry.
     *
     * @param onStale receives the stored configuration if that is newer than the request's
     */
    public void runUnder(VoterConfig requested, Runnable task, Consumer<VoterConfig> onStale) {
        if (newest.isNewerThan(requested)) {
            onStale.accept(newest);
        } else if (requested.number() <= Math.max(0, newest.number())) {
            task.run();
        } else if (!writing) {
            write(requested, task);
        }
    }

    private void write(VoterConfig newer, Runnable task) {
        writing = true;
        var entry = entryOf(newer);
        Runnable onDurable = () -> {
            recordCount++;
            newest = newer;
            writing = false;
            task.run();
        };
        var receipt = new LoopReceipt(loop, onDurable, cause -> recoverRecordCount());
        journal.append(KEY, recordCount + 1, entry.kind(), entry.payload(), receipt);
    }

    /** Reads the record count back after a failed write. If that fails too, writing stays disabled. */
    private void recoverRecordCount() {
        var _ = journal.readAsync(KEY)
                .whenComplete((stored, failure) -> loop.dispatch(() -> {
                    if (stored != null) {
                        recordCount = stored.sequence();
                        writing = false;
                    }
                }));
    }
}
