package dev.casty.cluster.coordination;

import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.authority.Register;
import dev.casty.cluster.authority.paxos.VoterConfigStore;
import dev.casty.cluster.storage.FailureReceipt;
import dev.casty.cluster.storage.StaleJournalCheck;
import dev.casty.cluster.transport.ClusterIdentity;
import dev.casty.cluster.transport.Loop;
import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a node to a coordination store outside the cluster, such as a database, and verifies that it is the right
 * one. The store holds a random ID in a register. Nodes with different IDs reject each other, so a shard never has two
 * owners. The node's journal records the ID too, because a different store would know nothing about the replicas in it,
 * and new owners would drop them. Confined to the event loop unless stated otherwise.
 */
public final class ExternalAuthority implements StaleJournalCheck.CoordinationStore {
    private static final Logger LOG = LoggerFactory.getLogger(ExternalAuthority.class);
    private static final String REGISTER = "origin";
    private static final String KEY = "founding:/authority";
    private static final long RETRY_NANOS = 250_000_000;

    private final Authority authority;
    private final OpenJournal journal;
    private final Loop loop;
    private final ClusterIdentity identity;
    private final RandomGenerator random;
    private final String node;
    private final long recordedId;
    private boolean stopped;
    private volatile @Nullable String mismatch;

    /**
     * Blocks while it reads the recorded ID from the journal.
     *
     * @throws IllegalStateException if the journal belongs to a cluster with founders
     */
    public ExternalAuthority(
            Authority authority,
            OpenJournal journal,
            Loop loop,
            ClusterIdentity identity,
            RandomGenerator random,
            String node) {
        if (VoterConfigStore.readNewest(journal).number() >= 0) {
            throw new IllegalStateException("the journal of " + node
                    + " belongs to a cluster whose founders decide who owns its actors, which the"
                    + " configured authority knows nothing about: leave authority(...) out, or give the node an empty"
                    + " journal");
        }
        this.authority = authority;
        this.journal = journal;
        this.loop = loop;
        this.identity = identity;
        this.random = random;
        this.node = node;
        recordedId = readRecordedId(journal);
    }

    private static long readRecordedId(OpenJournal journal) {
        var stored = journal.read(KEY).entries();
        return stored.isEmpty() ? 0 : decodeId(stored.getLast().payload());
    }

    private static long decodeId(byte[] bytes) {
        return Unpooled.wrappedBuffer(bytes).readLong();
    }

    /** Fails if the journal belongs to a cluster with an external coordination store. Blocks. */
    public static void requireNone(OpenJournal journal, String node) {
        if (readRecordedId(journal) != 0) {
            throw new IllegalStateException("the journal of " + node
                    + " belongs to a cluster in which an authority decides who owns its actors, which founders would"
                    + " know nothing about: configure authority(...) as before, or give the node an empty journal");
        }
    }

    /** Reads or creates the store's ID, and runs the callback once it matches the journal. */
    public void verify(Runnable onVerified) {
        whenComplete(
                authority.read(REGISTER),
                register -> {
                    if (register.version() > 0) {
                        check(decodeId(register.value()), onVerified);
                    } else if (recordedId != 0) {
                        reportMismatch(onVerified);
                    } else {
                        var id = Unpooled.buffer().writeLong(random.nextLong(1, Long.MAX_VALUE));
                        whenComplete(
                                authority.change(REGISTER, 0, ByteBufUtil.getBytes(id)),
                                written -> check(decodeId(written.value()), onVerified),
                                () -> verify(onVerified));
                    }
                },
                () -> verify(onVerified));
    }

    private void whenComplete(CompletableFuture<Register> result, Consumer<Register> onSuccess, Runnable retry) {
        var unused = result.whenComplete((register, failure) -> loop.execute(() -> {
            if (stopped) {
                return;
            }
            if (register == null) {
                loop.schedule(RETRY_NANOS, retry);
            } else {
                onSuccess.accept(register);
            }
        }));
    }

    private void check(long id, Runnable onVerified) {
        if (recordedId != 0 && recordedId != id) {
            reportMismatch(onVerified);
            return;
        }
        mismatch = null;
        identity.setBootstrapId(id);
        if (recordedId == 0) {
            recordId(id);
        }
        onVerified.run();
    }

    /** Keeps retrying, because the right store may come back, for example when a database is restored. */
    private void reportMismatch(Runnable onVerified) {
        if (mismatch == null) {
            var text = "The authority configured for " + node
                    + " is not the one that records the owners of the actors in its"
                    + " journal, so this node will not host replicated actors or their replicas."
                    + " Give it the authority that it had, or an empty journal";
            LOG.error("{}", text);
            mismatch = text;
        }
        loop.schedule(RETRY_NANOS, () -> verify(onVerified));
    }

    private void recordId(long id) {
        var bytes = ByteBufUtil.getBytes(Unpooled.buffer().writeLong(id));
        // No need to wait: the journal writes this before any replica.
        var receipt = new FailureReceipt(cause -> LOG.warn(
                "{}: could not record the authority in the journal, so a restart won't notice if it has changed: {}."
                        + " Check the disk",
                node,
                cause.getMessage()));
        journal.append(KEY, 1, Entry.Kind.SNAPSHOT, bytes, receipt);
    }

    @Override
    public Optional<String> mismatch() {
        return Optional.ofNullable(mismatch);
    }

    @Override
    public void stop() {
        stopped = true;
    }

    @Override
    public void setVoting(boolean on) {
        // Nodes have no vote in an external store.
    }

    @Override
    public void readRegister(String name, Consumer<Collection<Register>> callback) {
        whenComplete(
                authority.read(name),
                register -> callback.accept(List.of(register)),
                () -> readRegister(name, callback));
    }
}
