package dev.casty.cluster.sharedjournal;

import dev.casty.cluster.hosting.ShardedEntry;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardPrimary;
import dev.casty.cluster.shard.StateUnavailableException;
import dev.casty.cluster.transport.Loop;
import dev.casty.journal.Claim;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import dev.casty.journal.SupersededException;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.CommitEntry;
import dev.casty.runtime.storage.commit.EntryContent;
import dev.casty.runtime.storage.readmodel.Attachments;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The primary of a shard in a shared journal. Taking over consists of fencing off earlier owners in the journal:
 *
 * <pre>
 *  FENCING  asks the journal to reject writes with an older token
 *  FENCED   the journal does so; reads now include every write that was ever acknowledged
 *  OPEN     accepts writes, and passes the epoch as their fencing token
 *  CLOSED   a newer owner exists, or the lease has expired
 * </pre>
 *
 * <p>Runs on the loop, except for writes: an actor's thread passes them directly to the journal, which may block it.
 */
public final class FencedPrimary implements ShardPrimary {
    private static final long RETRY_NANOS = 200_000_000;

    private final Shard shard;
    private final long epoch;
    private final Claim claim;
    private final SharedStateStore states;
    private final Loop loop;
    private final Effects effects;
    private volatile Phase phase = Phase.FENCING;

    private enum Phase {
        FENCING,
        FENCED,
        OPEN,
        CLOSED
    }

    /** Notified of phase changes, on the loop. */
    public interface Effects {
        /** Called when the journal rejects earlier owners. */
        void fenced(FencedPrimary primary);

        /** Called when the journal has seen a higher epoch, from a newer owner or from another authority. */
        void superseded(FencedPrimary primary, long newestEpoch);

        /** Called when the primary has closed. */
        void closed(FencedPrimary primary, String reason);
    }

    public FencedPrimary(Shard shard, long epoch, SharedStateStore states, Loop loop, Effects effects) {
        this.shard = shard;
        this.epoch = epoch;

        claim = new Claim(shard.range(), epoch);
        this.states = states;
        this.loop = loop;
        this.effects = effects;
    }

    @Override
    public Shard shard() {
        return shard;
    }

    @Override
    public long epoch() {
        return epoch;
    }

    // ---- lifecycle

    @Override
    public void start() {
        if (phase != Phase.FENCING) {
            return;
        }
        states.fence(claim, newest -> {
            if (phase != Phase.FENCING) {
                return;
            }
            if (newest == null) {
                loop.schedule(RETRY_NANOS, this::start);
            } else if (newest != epoch) {
                effects.superseded(this, newest);
            } else {
                phase = Phase.FENCED;
                effects.fenced(this);
            }
        });
    }

    @Override
    public void open() {
        if (phase == Phase.FENCED) {
            phase = Phase.OPEN;
            states.opened();
        }
    }

    @Override
    public boolean isOpen() {
        return phase == Phase.OPEN;
    }

    @Override
    public boolean isClosed() {
        return phase == Phase.CLOSED;
    }

    @Override
    public void close(String reason) {
        if (phase != Phase.CLOSED) {
            phase = Phase.CLOSED;
            effects.closed(this, reason);
        }
    }

    @Override
    public String whyNotOpen() {
        return "the shared journal is not responding";
    }

    /** Ownership ends as soon as the journal reports a new generation, before the loop closes this epoch. */
    @Override
    public @Nullable Object ownershipToken() {
        return phase == Phase.OPEN && epoch >= states.generation() ? this : null;
    }

    // ---- states

    /** Retries until the journal responds or the shard is closed. */
    @Override
    public void read(String key, Consumer<Stored> reader) {
        states.read(key, stored -> {
            if (stored != null) {
                reader.accept(stored);
            } else if (phase == Phase.OPEN) {
                loop.schedule(RETRY_NANOS, () -> read(key, reader));
            } else {
                reader.accept(new Stored(0, List.of()));
            }
        });
    }

    /** May be called on any thread, and may notify the receipt on any thread. */
    @Override
    public void append(String key, long sequence, Entry entry, Receipt receipt) {
        append(key, sequence, entry.kind(), new EntryContent.Sealed(entry.payload(), null, Attachments.NONE), receipt);
    }

    /** Writes an entry that has its cluster framing. On any thread. */
    void append(String key, long sequence, Entry.Kind kind, EntryContent.Sealed framed, Receipt receipt) {
        if (phase == Phase.OPEN) {
            states.append(claim, key, sequence, kind, framed, new TranslatingReceipt(key, receipt));
        } else {
            receipt.failed(notOwned(key));
        }
    }

    /** Writes a change as the actor has encoded it. Later changes may join it while it is queued. On any thread. */
    void appendDraft(String key, long sequence, EntryContent draft, Receipt receipt) {
        if (phase == Phase.OPEN) {
            var framed =
                    draft.converted(change -> frame(change, draft), ShardedEntry.CHANGE_HEADER_BYTES + WakeTime.BYTES);
            var entry = new CommitEntry(claim, key, sequence, Entry.Kind.CHANGE, framed);
            Commit.of(entry, new TranslatingReceipt(key, receipt)).submitTo(states.journal());
        } else {
            receipt.failed(notOwned(key));
        }
    }

    /** See {@link dev.casty.runtime.storage.commit.StagingJournal#stage}. On any thread. */
    Commit stage(String key, long sequence, Entry.Kind kind, EntryContent.Sealed framed, Receipt receipt) {
        var entry = states.toEntry(claim, key, sequence, kind, framed);
        var translating = new TranslatingReceipt(key, receipt);
        return Commit.of(entry, new Receipt() {
            @Override
            public void safe() {
                states.committed(entry);
                receipt.safe();
            }

            @Override
            public void failed(JournalException cause) {
                if (cause instanceof JournalUnavailableException) {
                    // Precedes the actor's retirement on the loop, so its next activation needs a new epoch.
                    loop.execute(() -> close("the outcome of a transaction is unknown"));
                }
                translating.failed(cause);
            }
        });
    }

    private byte[] frame(byte[] change, EntryContent draft) {
        return states.withTime(WakeTime.of(change), ShardedEntry.wrapChange(change), draft);
    }

    private static StateUnavailableException notOwned(String key) {
        return new StateUnavailableException(key + " is no longer owned by this node; nothing was written");
    }

    /** Translates journal failures, so that the actor knows whether its in-memory state is still valid. */
    private final class TranslatingReceipt implements Receipt {
        private final String key;
        private final Receipt receipt;

        TranslatingReceipt(String key, Receipt receipt) {
            this.key = key;
            this.receipt = receipt;
        }

        @Override
        public void safe() {
            receipt.safe();
        }

        @Override
        public void failed(JournalException cause) {
            switch (cause) {
                case SupersededException _ -> {
                    loop.execute(() -> close("another node has taken it over"));
                    receipt.failed(notOwned(key));
                }
                case JournalUnavailableException unavailable ->
                    receipt.failed(new StateUnavailableException("the last write of " + key
                            + " may or may not have been stored: " + unavailable.getMessage()));
                default -> receipt.failed(cause);
            }
        }
    }

    /** Always false, because only the journal knows. */
    @Override
    public boolean isUnknown(String key) {
        return false;
    }

    @Override
    public void findKeys(Consumer<Collection<String>> found) {
        states.findKeys(List.of(shard), found::accept);
    }

    /** Returns none, because only the journal stores them. */
    @Override
    public Stream<String> keysFrom(String first) {
        return Stream.empty();
    }

    @Override
    public String toString() {
        return "shard " + shard + ", epoch " + epoch + ", " + phase;
    }
}
