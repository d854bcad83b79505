package dev.casty.cluster.authority.register;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.transport.Loop;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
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
public final class Founding {
    private static final String KEY = "founding:/charter";
    private static final long INTERVAL_NANOS = 250_000_000;
    private static final int ROUNDS_BEFORE_COMPLAINT = 80;
    /** The maximum number of distinct warnings to log. */
    private static final int MAX_COMPLAINTS = 100;

    private final List<NodeAddress> founders;
    private final int place;
    private final long store;
    private final OpenJournal journal;
    private final Loop loop;
    private final Effects effects;
    private final @Nullable FoundingMessage[] heard;
    private final Set<String> complaints = new HashSet<>();
    /** The voters that this node has agreed to. */
    private List<Long> charter = List.of();

    /** The configuration that this node has learned by other means, if any. */
    private Charter known = Charter.NONE;

    private boolean inForce;
    private boolean writing;
    private boolean ended;
    private int rounds;
    private long records;

    /** The side effects of the bootstrap. */
    public interface Effects {
        /** Sends a message, which may be lost. */
        void send(NodeAddress founder, FoundingMessage message);

        /**
         * Returns whether all visible members have announced their storage. Any of them may know of voters that have
         * replaced the configured founders, in which case no second cluster must be bootstrapped.
         */
        boolean hasHeardFromAll();

        /** Reports the initial voters. Called once. */
        void founded(List<Long> stores);

        /** Reports a harmless difference from the configuration. Called once per text. */
        void inform(String text);

        /** Reports a problem that needs an operator's attention. Called once per text. */
        void complain(String text);
    }

    private Founding(
            List<NodeAddress> founders, int place, long store, OpenJournal journal, Loop loop, Effects effects) {
        this.founders = List.copyOf(founders);
        this.place = place;
        this.store = store;
        this.journal = journal;
        this.loop = loop;
        this.effects = effects;
        heard = new FoundingMessage[founders.size()];
    }

    /**
     * Recovers the bootstrap state from the journal. Blocks.
     *
     * @param self this node's address, in the form used by the list of founders
     * @param known the configuration that this node has learned by other means, or {@link Charter#NONE}
     */
    public static Founding open(
            List<NodeAddress> founders,
            NodeAddress self,
            long store,
            Charter known,
            OpenJournal journal,
            Loop loop,
            Effects effects) {
        var founding = new Founding(founders, founders.indexOf(self), store, journal, loop, effects);
        var stored = journal.read(KEY);
        if (!stored.entries().isEmpty()) {
            var in = Unpooled.wrappedBuffer(stored.entries().getLast().payload());
            founding.inForce = in.readBoolean();
            founding.charter = FoundingMessage.readStores(in);
            founding.records = stored.sequence();
        }
        founding.known = known;
        return founding;
    }

    /** Returns the committed bootstrap configuration in a founder's journal, or {@link Charter#NONE}. Blocks. */
    public static Charter agreed(OpenJournal journal) {
        var stored = journal.read(KEY).entries();
        var in = Unpooled.wrappedBuffer(
                stored.isEmpty() ? new byte[1] : stored.getLast().payload());
        return in.readBoolean() ? Charter.of(FoundingMessage.readStores(in)) : Charter.NONE;
    }

    /** Starts the bootstrap. Call once. */
    public void begin() {
        if (inForce) {
            if (place >= 0 && !haveChanged()) {
                checkMine(charter);
            }
            effects.founded(charter);
        } else if (place >= 0) {
            // Announce the storage ID only after this write, which makes the ID and everything before it durable.
            write(charter, false);
        } else {
            ask();
        }
    }

    public void stop() {
        ended = true;
    }

    /** Adopts the result of a completed bootstrap. The voters may have changed since then. */
    public void learn(Charter agreed) {
        known = agreed;
        if (rounds > 0) {
            consider();
        }
    }

    /** After a reconfiguration, an initial founder may no longer be a voter. */
    private boolean haveChanged() {
        return known.number() > 0;
    }

    private void ask() {
        consider();
        if (inForce || ended) {
            return;
        }
        if (++rounds == ROUNDS_BEFORE_COMPLAINT) {
            complain("The founders " + founders + " have not all met yet. QUORUM and ALL actors are unavailable until"
                    + " they have. Check that all of them are running and reachable from this node");
        }
        for (int i = 0; i < heard.length; i++) {
            if (i != place) {
                effects.send(founders.get(i), statement(true));
            }
        }
        loop.schedule(INTERVAL_NANOS, this::ask);
    }

    private FoundingMessage statement(boolean asks) {
        return new FoundingMessage(asks, founders, place, store, charter, inForce);
    }

    /** Handles a message, and passes any response to {@code back}. */
    public void received(NodeAddress from, FoundingMessage said, Consumer<FoundingMessage> back) {
        if (place >= 0 && rounds == 0 && !inForce) {
            return;
        }
        if (said.asks()) {
            back.accept(statement(false));
        }
        if (!said.founders().equals(founders)) {
            complain(from + " is configured with the founders " + said.founders() + ", but this node with " + founders
                    + ". Configure the same founders in the same order on all nodes");
        } else if (said.place() < 0 && !said.asks()) {
            complain("A configured founder does not consider itself one: it advertises the address " + from
                    + ", but the founders are " + founders + ". List each founder by its advertised address");
        } else if (!inForce && !writing && said.inForce()) {
            adopt(said.charter());
        } else if (said.place() >= 0) {
            heard[said.place()] = said;
            consider();
        }
    }

    private void consider() {
        if (writing || inForce || ended) {
            return;
        }
        if (!known.first().isEmpty()) {
            adopt(known.first());
            return;
        }
        if (place < 0 || charter.isEmpty() && !effects.hasHeardFromAll()) {
            return;
        }
        heard[place] = statement(false);
        var first = heard[0];
        if (charter.isEmpty() && place == 0) {
            if (Arrays.stream(heard)
                    .allMatch(each -> each != null && each.charter().isEmpty())) {
                write(
                        Arrays.stream(heard)
                                .map(each -> Objects.requireNonNull(each).store())
                                .toList(),
                        false);
            }
        } else if (charter.isEmpty() && first != null && !first.charter().isEmpty()) {
            if (checkMine(first.charter())) {
                write(first.charter(), false);
            }
        } else if (!charter.isEmpty()
                && Arrays.stream(heard)
                        .allMatch(each -> each != null && each.charter().equals(charter))) {
            adopt(charter);
        }
    }

    /** Returns whether this node's storage ID is at its index in the list, and reports a mismatch. */
    private boolean checkMine(List<Long> stores) {
        if (stores.size() == founders.size() && stores.get(place) == store) {
            return true;
        }
        if (stores.size() != founders.size()) {
            var text = "The configured founders " + founders + " are not the voters of this cluster, which was either"
                    + " recreated by a rescue or started with a different number of founders. No action is needed:"
                    + " this node becomes a founder automatically if there is a vacancy";
            if (complaints.add(text)) {
                effects.inform(text);
            }
            return false;
        }
        complain("This node is configured as the founder " + founders.get(place) + ", but the cluster knows that"
                + " founder by a different journal. Either the journal was lost or replaced, or the founders "
                + founders
                + " differ from those of the first start. This node will not vote until the other founders readmit"
                + " it, which is automatic: within seconds if they saw the previous journal at this address,"
                + " otherwise after replaceAfter");
        return false;
    }

    private void adopt(List<Long> agreed) {
        if (place >= 0 && !haveChanged() && checkMine(agreed)) {
            write(agreed, true);
        } else {
            inForce = true;
            charter = agreed;
            effects.founded(charter);
        }
    }

    private void write(List<Long> agreed, boolean isInForce) {
        writing = true;
        var out = Unpooled.buffer().writeBoolean(isInForce);
        FoundingMessage.writeStores(out, agreed);
        journal.append(KEY, ++records, Entry.Kind.SNAPSHOT, ByteBufUtil.getBytes(out), new Receipt() {
            @Override
            public void safe() {
                loop.execute(() -> written(agreed, isInForce));
            }

            @Override
            public void failed(JournalException cause) {
                loop.execute(() -> complain(
                        "Failed to store the initial founders in the journal; retrying: " + cause.getMessage()));
                loop.schedule(INTERVAL_NANOS, () -> writeAgain(agreed, isInForce));
            }
        });
    }

    /** Reads the record count back after a failed write, and retries. Gives up if the journal can't be read either. */
    private void writeAgain(List<Long> agreed, boolean isInForce) {
        var unused = journal.readAsync(KEY)
                .whenComplete((stored, failure) -> loop.execute(() -> {
                    if (stored != null && !ended) {
                        records = stored.sequence();
                        write(agreed, isInForce);
                    }
                }));
    }

    private void written(List<Long> agreed, boolean isInForce) {
        writing = false;
        charter = agreed;
        inForce = isInForce;
        if (isInForce) {
            effects.founded(charter);
        } else if (rounds == 0) {
            ask();
        } else {
            consider();
        }
    }

    private void complain(String text) {
        if (complaints.size() < MAX_COMPLAINTS && complaints.add(text)) {
            effects.complain(text);
        }
    }
}
