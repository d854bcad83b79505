package dev.casty.cluster.replicas;

import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.authority.Register;
import dev.casty.cluster.authority.register.Charters;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.transport.Origin;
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
final class ExternalAuthority implements JournalTrust.Memory {
    private static final Logger LOG = LoggerFactory.getLogger(ExternalAuthority.class);
    private static final String REGISTER = "origin";
    private static final String KEY = "founding:/authority";
    private static final long RETRY_NANOS = 250_000_000;

    private final Authority authority;
    private final OpenJournal journal;
    private final Loop loop;
    private final Origin origin;
    private final RandomGenerator random;
    private final String node;
    private final long remembered;
    private boolean ended;
    private volatile @Nullable String misfit;

    /**
     * Blocks while it reads the recorded ID from the journal.
     *
     * @throws IllegalStateException if the journal belongs to a cluster with founders
     */
    ExternalAuthority(
            Authority authority, OpenJournal journal, Loop loop, Origin origin, RandomGenerator random, String node) {
        if (Charters.known(journal).number() >= 0) {
            throw new IllegalStateException("the journal of " + node
                    + " belongs to a cluster whose founders decide who owns its actors, which the"
                    + " configured authority knows nothing about: leave authority(...) out, or give the node an empty"
                    + " journal");
        }
        this.authority = authority;
        this.journal = journal;
        this.loop = loop;
        this.origin = origin;
        this.random = random;
        this.node = node;
        remembered = known(journal);
    }

    private static long known(OpenJournal journal) {
        var stored = journal.read(KEY).entries();
        return stored.isEmpty() ? 0 : numberOf(stored.getLast().payload());
    }

    private static long numberOf(byte[] bytes) {
        return Unpooled.wrappedBuffer(bytes).readLong();
    }

    /** Fails if the journal belongs to a cluster with an external coordination store. Blocks. */
    static void requireNone(OpenJournal journal, String node) {
        if (known(journal) != 0) {
            throw new IllegalStateException("the journal of " + node
                    + " belongs to a cluster in which an authority decides who owns its actors, which founders would"
                    + " know nothing about: configure authority(...) as before, or give the node an empty journal");
        }
    }

    /** Reads or creates the store's ID, and runs the callback once it matches the journal. */
    void begin(Runnable known) {
        tell(
                authority.read(REGISTER),
                register -> {
                    if (register.version() > 0) {
                        check(numberOf(register.value()), known);
                    } else if (remembered != 0) {
                        complain(known);
                    } else {
                        var number = Unpooled.buffer().writeLong(random.nextLong(1, Long.MAX_VALUE));
                        tell(
                                authority.change(REGISTER, 0, ByteBufUtil.getBytes(number)),
                                written -> check(numberOf(written.value()), known),
                                () -> begin(known));
                    }
                },
                () -> begin(known));
    }

    private void tell(CompletableFuture<Register> result, Consumer<Register> then, Runnable again) {
        var unused = result.whenComplete((register, failure) -> loop.execute(() -> {
            if (ended) {
                return;
            }
            if (register == null) {
                loop.schedule(RETRY_NANOS, again);
            } else {
                then.accept(register);
            }
        }));
    }

    private void check(long number, Runnable known) {
        if (remembered != 0 && remembered != number) {
            complain(known);
            return;
        }
        misfit = null;
        origin.set(number);
        if (remembered == 0) {
            remember(number);
        }
        known.run();
    }

    /** Keeps retrying, because the right store may come back, for example when a database is restored. */
    private void complain(Runnable known) {
        if (misfit == null) {
            var text = "The authority configured for " + node
                    + " is not the one that records the owners of the actors in its"
                    + " journal, so this node will not host replicated actors or their replicas."
                    + " Give it the authority that it had, or an empty journal";
            LOG.error("{}", text);
            misfit = text;
        }
        loop.schedule(RETRY_NANOS, () -> begin(known));
    }

    private void remember(long number) {
        var bytes = ByteBufUtil.getBytes(Unpooled.buffer().writeLong(number));
        // No need to wait: the journal writes this before any replica.
        var receipt = new FailureReceipt(cause -> LOG.warn(
                "{}: could not record the authority in the journal, so a restart won't notice if it has changed: {}",
                node,
                cause.getMessage()));
        journal.append(KEY, 1, Entry.Kind.SNAPSHOT, bytes, receipt);
    }

    @Override
    public Optional<String> misfit() {
        return Optional.ofNullable(misfit);
    }

    @Override
    public void stop() {
        ended = true;
    }

    @Override
    public void votes(boolean on) {
        // Nodes have no vote in an external store.
    }

    @Override
    public void recall(String name, Consumer<Collection<Register>> told) {
        tell(authority.read(name), register -> told.accept(List.of(register)), () -> recall(name, told));
    }
}
