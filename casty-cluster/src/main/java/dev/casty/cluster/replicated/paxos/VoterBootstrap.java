package dev.casty.cluster.replicated.paxos;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.storage.VoterConfig;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.wire.Primitives;
import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Stored;
import dev.casty.runtime.storage.journal.CallbackReceipt;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Establishes the first voter configuration by resolving the founders' configured addresses to storage IDs. A node may
 * return at the same address with an empty disk, having forgotten its promises, so voters are identified by their
 * storage and an empty disk is never a voter.
 *
 * <p>The first founder proposes a configuration once all founders have reported their storage IDs and none has agreed
 * to one yet. Each founder durably agrees to at most one configuration, which is committed when all have agreed. No
 * combination of failures can therefore commit two. From then on a majority is sufficient, and other nodes learn the
 * result from any founder.
 *
 * <p>Runs on the loop.
 */
public final class VoterBootstrap {
    private static final String KEY = "founding:/charter";
    private static final long INTERVAL_NANOS = 250_000_000;
    private static final int ROUNDS_BEFORE_WARNING = 80;
    /** The maximum number of distinct warnings to log. */
    private static final int MAX_WARNINGS = 100;

    private final List<NodeAddress> founders;
    private final int index;
    private final long store;
    private final OpenJournal journal;
    private final Loop loop;
    private final Effects effects;
    private final @Nullable BootstrapMessage[] views;
    private final Set<String> reported = new HashSet<>();
    /** The voters that this node has agreed to. */
    private List<Long> agreedVoters = List.of();

    /** The configuration that this node has learned by other means, if any. */
    private VoterConfig known = VoterConfig.NONE;

    private boolean committed;
    private boolean writing;
    private boolean stopped;
    private int rounds;
    private long recordCount;

    /** The side effects of the bootstrap. */
    public interface Effects {
        /** Sends a message, which may be lost. */
        void send(NodeAddress founder, BootstrapMessage message);

        /**
         * Returns whether all visible members have announced their storage. Any of them may know of voters that have
         * replaced the configured founders, in which case no second cluster must be bootstrapped.
         */
        boolean hasHeardFromAll();

        /** Reports the initial voters. Called once. */
        void bootstrapped(List<Long> stores);

        /** Reports a harmless difference from the configuration. Called once per text. */
        void info(String text);

        /** Reports a problem that needs an operator's attention. Called once per text. */
        void warn(String text);
    }

    /**
     * Recovers the bootstrap state from the journal. Blocks.
     *
     * @param self this node's address, in the form used by the list of founders
     * @param known the configuration that this node has learned by other means, or {@link VoterConfig#NONE}
     */
    public VoterBootstrap(
            List<NodeAddress> founders,
            NodeAddress self,
            long store,
            VoterConfig known,
            OpenJournal journal,
            Loop loop,
            Effects effects) {
        this.founders = List.copyOf(founders);
        index = founders.indexOf(self);
        this.store = store;
        this.journal = journal;
        this.loop = loop;
        this.effects = effects;
        views = new BootstrapMessage[founders.size()];
        var stored = journal.read(KEY);
        if (!stored.entries().isEmpty()) {
            var in = Unpooled.wrappedBuffer(stored.entries().getLast().payload());
            committed = in.readBoolean();
            agreedVoters = VoterConfig.readStores(in);
            recordCount = stored.sequence();
        }
        this.known = known;
    }

    /** Returns the committed bootstrap configuration in a founder's journal, or {@link VoterConfig#NONE}. Blocks. */
    public static VoterConfig readCommitted(Function<String, Stored> journal) {
        var stored = journal.apply(KEY).entries();
        var in = Unpooled.wrappedBuffer(
                stored.isEmpty() ? new byte[1] : stored.getLast().payload());
        return in.readBoolean() ? VoterConfig.of(VoterConfig.readStores(in)) : VoterConfig.NONE;
    }

    /** Starts the bootstrap. Call once. */
    public void start() {
        if (committed) {
            if (index >= 0 && !wasReconfigured()) {
                verifyOwnStore(agreedVoters);
            }
            effects.bootstrapped(agreedVoters);
        } else if (index >= 0) {
            // Announce the storage ID only after this write, which makes the ID and everything before it durable.
            write(agreedVoters, false);
        } else {
            poll();
        }
    }

    public void stop() {
        stopped = true;
    }

    /** Adopts the result of a completed bootstrap. The voters may have changed since then. */
    public void learn(VoterConfig agreed) {
        known = agreed;
        if (rounds > 0) {
            advance();
        }
    }

    /** After a reconfiguration, an initial founder may no longer be a voter. */
    private boolean wasReconfigured() {
        return known.number() > 0;
    }

    private void poll() {
        advance();
        if (committed || stopped) {
            return;
        }
        if (++rounds == ROUNDS_BEFORE_WARNING) {
            warn("The founders " + founders + " have not all met yet. QUORUM and ALL actors are unavailable until"
                    + " they have. Check that all of them are running and reachable from this node");
        }
        for (int i = 0; i < views.length; i++) {
            if (i != index) {
                effects.send(founders.get(i), localView(true));
            }
        }
        loop.schedule(INTERVAL_NANOS, this::poll);
    }

    private BootstrapMessage localView(boolean wantsReply) {
        return new BootstrapMessage(wantsReply, founders, index, store, agreedVoters, committed);
    }

    /** Handles a message, and passes any response to {@code back}. */
    public void received(NodeAddress from, BootstrapMessage message, Consumer<BootstrapMessage> reply) {
        if (index >= 0 && rounds == 0 && !committed) {
            return;
        }
        if (message.wantsReply()) {
            reply.accept(localView(false));
        }
        if (!message.founders().equals(founders)) {
            warn(from + " is configured with the founders " + message.founders() + ", but this node with " + founders
                    + ". Configure the same founders in the same order on all nodes");
        } else if (message.index() < 0 && !message.wantsReply()) {
            warn("A configured founder does not consider itself one: it advertises the address " + from
                    + ", but the founders are " + founders + ". List each founder by its advertised address");
        } else if (!committed && !writing && message.committed()) {
            adopt(message.agreedVoters());
        } else if (message.index() >= 0) {
            views[message.index()] = message;
            advance();
        }
    }

    private void advance() {
        if (writing || committed || stopped) {
            return;
        }
        if (!known.initialVoters().isEmpty()) {
            adopt(known.initialVoters());
            return;
        }
        if (index < 0 || (agreedVoters.isEmpty() && !effects.hasHeardFromAll())) {
            return;
        }
        views[index] = localView(false);
        var first = views[0];
        if (agreedVoters.isEmpty() && index == 0) {
            if (Arrays.stream(views)
                    .allMatch(each -> each != null && each.agreedVoters().isEmpty())) {
                write(
                        Arrays.stream(views)
                                .map(each -> Objects.requireNonNull(each).store())
                                .toList(),
                        false);
            }
        } else if (agreedVoters.isEmpty()
                && first != null
                && !first.agreedVoters().isEmpty()) {
            if (verifyOwnStore(first.agreedVoters())) {
                write(first.agreedVoters(), false);
            }
        } else if (!agreedVoters.isEmpty()
                && Arrays.stream(views)
                        .allMatch(each -> each != null && each.agreedVoters().equals(agreedVoters))) {
            adopt(agreedVoters);
        }
    }

    /** Returns whether this node's storage ID is at its index in the list, and reports a mismatch. */
    private boolean verifyOwnStore(List<Long> stores) {
        if (stores.size() == founders.size() && stores.get(index) == store) {
            return true;
        }
        if (stores.size() != founders.size()) {
            var text = "The configured founders " + founders + " are not the voters of this cluster, which was either"
                    + " recreated by a rescue or started with a different number of founders. No action is needed:"
                    + " this node becomes a founder automatically if there is a vacancy";
            if (reported.add(text)) {
                effects.info(text);
            }
            return false;
        }
        warn("This node is configured as the founder " + founders.get(index) + ", but the cluster knows that"
                + " founder by a different journal. Either the journal was lost or replaced, or the founders "
                + founders
                + " differ from those of the first start. This node will not vote until the other founders readmit"
                + " it, which is automatic: within seconds if they saw the previous journal at this address,"
                + " otherwise after replaceAfter");
        return false;
    }

    private void adopt(List<Long> agreed) {
        if (index >= 0 && !wasReconfigured() && verifyOwnStore(agreed)) {
            write(agreed, true);
        } else {
            committed = true;
            agreedVoters = agreed;
            effects.bootstrapped(agreedVoters);
        }
    }

    private void write(List<Long> agreed, boolean isCommitted) {
        writing = true;
        var out = Unpooled.buffer().writeBoolean(isCommitted);
        Primitives.writeLongs(out, agreed);
        var receipt = new CallbackReceipt(() -> loop.execute(() -> onWritten(agreed, isCommitted)), cause -> {
            loop.execute(() -> warn("Failed to store the initial founders in the journal; retrying: "
                    + cause.getMessage() + ". The cluster can't form until that succeeds. Check the disk"));
            loop.schedule(INTERVAL_NANOS, () -> retryWrite(agreed, isCommitted));
        });
        journal.append(KEY, ++recordCount, Entry.Kind.SNAPSHOT, ByteBufUtil.getBytes(out), receipt);
    }

    /** Reads the record count back after a failed write, and retries. Gives up if the journal can't be read either. */
    private void retryWrite(List<Long> agreed, boolean isCommitted) {
        var _ = journal.readAsync(KEY)
                .whenComplete((stored, failure) -> loop.execute(() -> {
                    if (stored != null && !stopped) {
                        recordCount = stored.sequence();
                        write(agreed, isCommitted);
                    }
                }));
    }

    private void onWritten(List<Long> agreed, boolean isCommitted) {
        writing = false;
        agreedVoters = agreed;
        committed = isCommitted;
        if (isCommitted) {
            effects.bootstrapped(agreedVoters);
        } else if (rounds == 0) {
            poll();
        } else {
            advance();
        }
    }

    private void warn(String text) {
        if (reported.size() < MAX_WARNINGS && reported.add(text)) {
            effects.warn(text);
        }
    }
}
