package dev.casty.cluster.replicated.paxos;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Accept;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Accepted;
import dev.casty.cluster.replicated.paxos.PaxosMessage.ListNames;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Names;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Prepare;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Promise;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Proposal;
import dev.casty.cluster.replicated.paxos.PaxosMessage.ReadResult;
import dev.casty.cluster.replicated.paxos.PaxosMessage.ReadValue;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Rejected;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Request;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Response;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.transport.LoopReceipt;
import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Stored;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The Paxos acceptor of a founder. It keeps the promised ballot and the accepted value of each register, and makes both
 * durable before it responds.
 *
 * <p>Each register has at most one write in progress, and the next write covers all votes since. Proposers retry when a
 * disk is slow, and with one write per vote their retries would keep its queue growing. Runs on the loop.
 */
public final class Acceptor {
    private static final String PREFIX = "authority:/";
    /** Far more than a cluster needs. Proposals for further registers are ignored. */
    private static final int MAX_REGISTERS = 100_000;
    /** Further requests for a register are ignored while this many responses wait for its next write. */
    private static final int MAX_WAITING = 256;

    private final OpenJournal journal;
    private final Loop loop;
    private final NavigableMap<String, Slot> slots = new TreeMap<>();
    private boolean voting = true;

    private static final class Slot {
        private Ballot promised = Ballot.NONE;
        private Ballot accepted = Ballot.NONE;
        private Register register = Register.EMPTY;
        /** The highest accepted ballot that is durable. */
        private Ballot durable = Ballot.NONE;

        private long recordCount;
        /** Whether a write has failed, for example on a full disk, and the record count has not been read back yet. */
        private boolean writeFailed;
        /** The responses that wait for the write in progress, or null if there is no such write. */
        private @Nullable List<Runnable> writing;
        /** The responses that need another write after that one. */
        private List<Runnable> waiting = new ArrayList<>();

        private byte[] toBytes() {
            var out = Unpooled.buffer();
            PaxosCodec.writeBallot(out, promised);
            PaxosCodec.writeBallot(out, accepted);
            PaxosCodec.writeRegister(out, register);
            return ByteBufUtil.getBytes(out);
        }
    }

    /** Recovers the acceptor's state from the journal. Blocks. */
    public Acceptor(OpenJournal journal, Loop loop) {
        this.journal = journal;
        this.loop = loop;
        for (var key : journal.keys()) {
            if (key.startsWith(PREFIX)) {
                slots.put(key.substring(PREFIX.length()), slotOf(journal.read(key)));
            }
        }
    }

    private static Slot slotOf(Stored stored) {
        var in = Unpooled.wrappedBuffer(stored.entries().getLast().payload());
        var slot = new Slot();
        slot.promised = PaxosCodec.readBallot(in);
        slot.accepted = PaxosCodec.readBallot(in);
        slot.register = PaxosCodec.readRegister(in);
        slot.durable = slot.accepted;
        slot.recordCount = stored.sequence();
        return slot;
    }

    /**
     * Returns the value with the highest accepted ballot in the given journals. If they belong to a majority of the
     * voters, no newer value was chosen. Blocks.
     */
    public static Register highestAccepted(List<Function<String, Stored>> journals, String register) {
        return journals.stream()
                .map(each -> each.apply(keyOf(register)))
                .filter(each -> !each.entries().isEmpty())
                .map(Acceptor::slotOf)
                .max(Comparator.comparing(each -> each.accepted))
                .map(each -> each.register)
                .orElse(Register.EMPTY);
    }

    /** Returns the journal key of the acceptor state for a register. */
    public static String keyOf(String register) {
        return PREFIX + register;
    }

    /** Returns a journal entry that records the value as accepted from the given proposer. */
    public static Entry entryOf(Register register, long proposer) {
        var slot = new Slot();
        slot.promised = new Ballot(1, proposer);
        slot.accepted = slot.promised;
        slot.register = register;
        return new Entry(Entry.Kind.SNAPSHOT, slot.toBytes());
    }

    /** Handles a request. The response, if any, goes to {@code proposer}, possibly after this method has returned. */
    public void received(Request request, Consumer<Response> proposer) {
        switch (request) {
            case ReadValue(var name, var ballot) -> read(name, ballot, proposer);
            case ListNames listNames when voting -> proposer.accept(names(listNames));
            case Proposal proposal when voting -> vote(proposal, proposer);
            case ListNames _ -> {}
            case Proposal _ -> {}
        }
    }

    /**
     * Waits for an accepted value to be durable, because an undecided read ends in a round that preempts the writer.
     */
    private void read(String name, Ballot ballot, Consumer<Response> proposer) {
        var slot = slots.get(name);
        var responses = slot == null || slot.durable.equals(slot.accepted) ? null : slot.writing;
        if (responses == null) {
            proposer.accept(readResult(name, ballot));
        } else if (responses.size() < MAX_WAITING) {
            responses.add(() -> proposer.accept(readResult(name, ballot)));
        }
    }

    private ReadResult readResult(String name, Ballot ballot) {
        var known = slots.getOrDefault(name, new Slot());
        boolean isDurable = voting && known.durable.equals(known.accepted);
        return new ReadResult(name, ballot, known.register, isDurable ? known.accepted : Ballot.UNKNOWN);
    }

    /** Enables or disables voting. An acceptor must not vote until it is known not to have lost any state. */
    public void setVoting(boolean on) {
        voting = on;
    }

    private void vote(Proposal request, Consumer<Response> proposer) {
        if (slots.size() >= MAX_REGISTERS && !slots.containsKey(request.name())) {
            return;
        }
        var slot = slots.computeIfAbsent(request.name(), _ -> new Slot());
        if (slot.writeFailed || slot.waiting.size() >= MAX_WAITING) {
            return;
        }
        if (request.ballot().compareTo(slot.promised) < 0) {
            proposer.accept(new Rejected(request.name(), request.ballot(), slot.promised));
            return;
        }
        slot.promised = request.ballot();
        var response = switch (request) {
            case Prepare(var name, var ballot) -> new Promise(name, ballot, slot.accepted, slot.register);
            case Accept(var name, var ballot, var register) -> {
                slot.accepted = ballot;
                slot.register = register;
                yield new Accepted(name, ballot);
            }
        };
        slot.waiting.add(() -> proposer.accept(response));
        writeIfIdle(request.name(), slot);
    }

    private Names names(ListNames listNames) {
        var names = slots.tailMap(listNames.name(), false).keySet().stream()
                .limit(PaxosCodec.MAX_NAMES)
                .toList();
        return new Names(listNames.name(), listNames.ballot(), names, names.size() < PaxosCodec.MAX_NAMES);
    }

    private void writeIfIdle(String name, Slot slot) {
        if (slot.writing != null || slot.waiting.isEmpty()) {
            return;
        }
        var responses = slot.waiting;
        slot.writing = responses;
        slot.waiting = new ArrayList<>();
        var accepted = slot.accepted;
        Runnable onDurable = () -> {
            slot.durable = accepted;
            slot.writing = null;
            responses.forEach(Runnable::run);
            writeIfIdle(name, slot);
        };
        var receipt = new LoopReceipt(loop, onDurable, cause -> recoverRecordCount(name, slot));
        journal.append(PREFIX + name, ++slot.recordCount, Entry.Kind.SNAPSHOT, slot.toBytes(), receipt);
    }

    /**
     * Ignores proposals for the register until its record count has been read back. Memory may be ahead of the journal,
     * but no proposer has seen that state, and the next record includes it and is durable before the next response.
     */
    private void recoverRecordCount(String name, Slot slot) {
        slot.writing = null;
        slot.waiting.clear();
        slot.writeFailed = true;
        var _ = journal.readAsync(PREFIX + name)
                .whenComplete((stored, failure) -> loop.dispatch(() -> {
                    if (stored != null) {
                        slot.recordCount = stored.sequence();
                        slot.writeFailed = false;
                    }
                }));
    }
}
