package dev.casty.cluster.replicated.coordination;

import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.authority.Register;
import dev.casty.cluster.ownership.AuthorityReader;
import dev.casty.cluster.replicated.journal.StaleJournalCheck;
import dev.casty.cluster.replicated.journal.StorageId;
import dev.casty.cluster.replicated.paxos.VoterConfigStore;
import dev.casty.cluster.transport.ClusterIdentity;
import dev.casty.cluster.transport.Loop;
import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.storage.journal.CallbackReceipt;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a node to a coordination store outside the cluster, such as a database, and verifies that it is the right
 * one. The node's journal records the {@linkplain AuthorityReader store's ID}, because a different store would know
 * nothing about the replicas in it, and new owners would drop them.
 * Confined to the event loop unless stated otherwise.
 */
public final class ExternalAuthority implements StaleJournalCheck.CoordinationStore {
    private static final Logger LOG = LoggerFactory.getLogger(ExternalAuthority.class);
    private static final String KEY = "founding:/authority";
    private final AuthorityReader reader;
    private final OpenJournal journal;
    private final Loop loop;
    private final ClusterIdentity identity;
    private final String node;
    private final long recordedId;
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
        reader = new AuthorityReader(authority, loop, random);
        this.journal = journal;
        this.loop = loop;
        this.identity = identity;

        this.node = node;
        recordedId = StorageId.numberIn(journal.read(KEY));
    }

    /** Fails if the journal belongs to a cluster with an external coordination store. Blocks. */
    public static void requireNone(OpenJournal journal, String node) {
        if (StorageId.numberIn(journal.read(KEY)) != 0) {
            throw new IllegalStateException("the journal of " + node
                    + " belongs to a cluster in which an authority decides who owns its actors, which founders would"
                    + " know nothing about: configure authority(...) as before, or give the node an empty journal");
        }
    }

    /** Reads or creates the store's ID, and runs the callback once it matches the journal. */
    public void verify(Runnable onVerified) {
        if (recordedId == 0) {
            reader.readOrCreateId(id -> check(id, onVerified));
        } else {
            reader.readId(id -> check(id, onVerified));
        }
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
        loop.schedule(AuthorityReader.RETRY_NANOS, () -> verify(onVerified));
    }

    private void recordId(long id) {
        var bytes = ByteBufUtil.getBytes(Unpooled.buffer().writeLong(id));
        // No need to wait: the journal writes this before any replica.
        var receipt = CallbackReceipt.ifFailed(cause -> LOG.warn(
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
        reader.stop();
    }

    @Override
    public void setVoting(boolean on) {
        // Nodes have no vote in an external store.
    }

    @Override
    public void readRegister(String name, Consumer<Collection<Register>> callback) {
        reader.read(name, register -> callback.accept(List.of(register)));
    }
}
