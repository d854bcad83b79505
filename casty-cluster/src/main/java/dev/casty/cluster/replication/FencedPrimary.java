package dev.casty.cluster.replication;

import dev.casty.cluster.transport.Loop;
import dev.casty.journal.Claim;
import dev.casty.journal.Draft;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.journal.QueryableState;
import dev.casty.journal.Receipt;
import dev.casty.journal.SupersededException;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The owner of a shard whose states are in a journal that all nodes share. It has the journal refuse older owners, and then nothing is left to be copied:
 *
 * <pre>
 *  FENCING  asks the journal to take nothing with an older token
 *  FENCED   the journal does so: what is read from now on is all that was ever acknowledged
 *  OPEN     changes are taken, each with the epoch as its token
 *  CLOSED   a newer owner was heard of, or the lease is over
 * </pre>
 *
 * <p>On the loop, but for changes: an actor's thread hands them straight to the journal, which may let it wait.
 */
public final class FencedPrimary implements EpochOwner {
    private static final long RETRY_NANOS = 200_000_000;

    private final Shard shard;
    private final long epoch;
    private final Primary.Terms terms;
    private final Claim claim;
    private final SharedStates states;
    private final Loop loop;
    private final Effects effects;
    private volatile Phase phase = Phase.FENCING;

    private enum Phase {
        FENCING,
        FENCED,
        OPEN,
        CLOSED
    }

    /** Who is told what becomes of it. On the loop. */
    public interface Effects {
        /** The journal refuses older owners. */
        void fenced(FencedPrimary owner);

        /** The journal has seen a newer owner, or one of another authority. */
        void outdated(FencedPrimary owner, long newestEpoch);

        /** It owns nothing any more. */
        void closed(FencedPrimary owner, String why);
    }

    /** An owner that has not begun, on the node of this store. */
    public FencedPrimary(Shard shard, long epoch, long self, SharedStates states, Loop loop, Effects effects) {
        this.shard = shard;
        this.epoch = epoch;
        terms = new Primary.Terms(self, List.of(self), List.of());
        claim = new Claim(shard.range(), epoch);
        this.states = states;
        this.loop = loop;
        this.effects = effects;
    }

    @Override
    public Shard ofShard() {
        return shard;
    }

    @Override
    public long epoch() {
        return epoch;
    }

    @Override
    public Primary.Terms terms() {
        return terms;
    }

    // ---- its life

    @Override
    public void begin() {
        if (phase != Phase.FENCING) {
            return;
        }
        states.fence(claim, newest -> {
            if (phase != Phase.FENCING) {
                return;
            }
            if (newest == null) {
                loop.schedule(RETRY_NANOS, this::begin);
            } else if (newest != epoch) {
                effects.outdated(this, newest);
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
    public void close(String why) {
        if (phase != Phase.CLOSED) {
            phase = Phase.CLOSED;
            effects.closed(this, why);
        }
    }

    @Override
    public boolean isBusy() {
        return phase != Phase.OPEN;
    }

    /** It tries again by itself. */
    @Override
    public void tick(long patienceNanos) {}

    @Override
    public String obstacle() {
        return "the journal does not answer";
    }

    /** Ownership ends the moment the journal reports a new generation, without waiting for the loop to close this epoch. */
    @Override
    public @Nullable Object ownership() {
        return phase == Phase.OPEN && epoch >= states.generation() ? this : null;
    }

    /** All nodes have the journal. */
    @Override
    public boolean isSynced(long store) {
        return true;
    }

    // ---- states

    /** Tries until the journal answers, or the shard is another node's. */
    @Override
    public void read(String key, Consumer<Copy> reader) {
        states.read(key, stored -> {
            if (stored != null) {
                reader.accept(new Copy(new Head(epoch, stored.sequence()), stored.entries()));
            } else if (phase == Phase.OPEN) {
                loop.schedule(RETRY_NANOS, () -> read(key, reader));
            } else {
                reader.accept(Copy.NOTHING);
            }
        });
    }

    /** Any thread. The receipt is told on any, too. */
    @Override
    public void append(String key, long sequence, Entry entry, Receipt receipt) {
        if (phase == Phase.OPEN) {
            states.append(claim, key, sequence, entry, new Outcome(key, receipt));
        } else {
            receipt.failed(notOwned(key));
        }
    }

    /** As {@link #append(String, long, Entry, Receipt)}, of a change that may grow while it waits. */
    public void append(String key, long sequence, Draft change) {
        if (phase == Phase.OPEN) {
            states.append(claim, key, sequence, change, new Outcome(key, change));
        } else {
            change.failed(notOwned(key));
        }
    }

    private static ReplicationException notOwned(String key) {
        return new ReplicationException(key + " is not owned here any more, and nothing of this was written");
    }

    /** Tells an actor what it has to know of a failure: whether the state that it has in memory still counts. */
    private final class Outcome implements Receipt {
        private final String key;
        private final Receipt receipt;

        Outcome(String key, Receipt receipt) {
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
                case SupersededException newer -> {
                    loop.execute(() -> close("another node has taken it over"));
                    receipt.failed(notOwned(key));
                }
                case JournalUnavailableException away ->
                    receipt.failed(new ReplicationException(
                            "the last change of " + key + " may survive or not: " + away.getMessage()));
                default -> receipt.failed(cause);
            }
        }

        @Override
        public @Nullable QueryableState queryableState() {
            return receipt.queryableState();
        }
    }

    /** Nobody knows without asking the journal. */
    @Override
    public boolean isUnknown(String key) {
        return false;
    }

    @Override
    public void findKeys(Consumer<Collection<String>> found) {
        states.findKeys(List.of(shard), found::accept);
    }

    @Override
    public String toString() {
        return "shard " + shard + ", epoch " + epoch + ", " + phase;
    }
}
