package dev.casty.cluster.authority.register;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.authority.register.RegisterMessage.Accept;
import dev.casty.cluster.authority.register.RegisterMessage.Accepted;
import dev.casty.cluster.authority.register.RegisterMessage.AskNames;
import dev.casty.cluster.authority.register.RegisterMessage.Names;
import dev.casty.cluster.authority.register.RegisterMessage.Prepare;
import dev.casty.cluster.authority.register.RegisterMessage.Promise;
import dev.casty.cluster.authority.register.RegisterMessage.Proposal;
import dev.casty.cluster.authority.register.RegisterMessage.Recall;
import dev.casty.cluster.authority.register.RegisterMessage.Recalled;
import dev.casty.cluster.authority.register.RegisterMessage.Rejected;
import dev.casty.cluster.authority.register.RegisterMessage.Request;
import dev.casty.cluster.authority.register.RegisterMessage.Response;
import dev.casty.cluster.transport.Loop;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The Paxos acceptor of a founder. It keeps the promised ballot and the accepted value of each register, and makes both
 * durable before it responds. Runs on the loop.
 */
public final class Acceptor {
    private static final String PREFIX = "authority:/";
    /** Far more than a cluster needs. Proposals for further registers are ignored. */
    private static final int MAX_REGISTERS = 100_000;

    private final OpenJournal journal;
    private final Loop loop;
    private final NavigableMap<String, Slot> slots = new TreeMap<>();
    private boolean votes = true;

    private static final class Slot {
        private Ballot promised = Ballot.NONE;
        private Ballot accepted = Ballot.NONE;
        private Register register = Register.EMPTY;
        /** The highest accepted ballot that is durable. */
        private Ballot written = Ballot.NONE;

        private long records;
        /** Whether a write has failed, for example on a full disk, and the record count has not been read back yet. */
        private boolean uncertain;

        private byte[] toBytes() {
            var out = Unpooled.buffer();
            RegisterCodec.writeBallot(out, promised);
            RegisterCodec.writeBallot(out, accepted);
            RegisterCodec.writeRegister(out, register);
            return ByteBufUtil.getBytes(out);
        }
    }

    private Acceptor(OpenJournal journal, Loop loop) {
        this.journal = journal;
        this.loop = loop;
    }

    /** Recovers the acceptor's state from the journal. Blocks. */
    public static Acceptor open(OpenJournal journal, Loop loop) {
        var acceptor = new Acceptor(journal, loop);
        for (var key : journal.keys()) {
            if (key.startsWith(PREFIX)) {
                acceptor.recover(key);
            }
        }
        return acceptor;
    }

    private void recover(String key) {
        slots.put(key.substring(PREFIX.length()), slotOf(journal.read(key)));
    }

    private static Slot slotOf(Stored stored) {
        var in = Unpooled.wrappedBuffer(stored.entries().getLast().payload());
        var slot = new Slot();
        slot.promised = RegisterCodec.readBallot(in);
        slot.accepted = RegisterCodec.readBallot(in);
        slot.register = RegisterCodec.readRegister(in);
        slot.written = slot.accepted;
        slot.records = stored.sequence();
        return slot;
    }

    /**
     * Returns the value with the highest accepted ballot in the given journals. If they belong to a majority of the
     * voters, no newer value was chosen. Blocks.
     */
    public static Register newest(List<Function<String, Stored>> journals, String register) {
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
            case Recall(var name, var ballot) -> proposer.accept(recalled(name, ballot));
            case AskNames ask when votes -> proposer.accept(names(ask));
            case Proposal proposal when votes -> vote(proposal, proposer);
            case AskNames any -> {}
            case Proposal any -> {}
        }
    }

    private Recalled recalled(String name, Ballot ballot) {
        var known = slots.getOrDefault(name, new Slot());
        boolean isCertain = votes && known.written.equals(known.accepted);
        return new Recalled(name, ballot, known.register, isCertain ? known.accepted : Ballot.UNKNOWN);
    }

    /** Enables or disables voting. An acceptor must not vote until it is known not to have lost any state. */
    public void votes(boolean on) {
        votes = on;
    }

    private void vote(Proposal request, Consumer<Response> proposer) {
        if (slots.size() >= MAX_REGISTERS && !slots.containsKey(request.name())) {
            return;
        }
        var slot = slots.computeIfAbsent(request.name(), any -> new Slot());
        if (slot.uncertain) {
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
        write(request.name(), slot, () -> proposer.accept(response));
    }

    private Names names(AskNames ask) {
        var names = slots.tailMap(ask.name(), false).keySet().stream()
                .limit(RegisterCodec.MAX_NAMES)
                .toList();
        return new Names(ask.name(), ask.ballot(), names, names.size() < RegisterCodec.MAX_NAMES);
    }

    private void write(String name, Slot slot, Runnable written) {
        var accepted = slot.accepted;
        journal.append(PREFIX + name, ++slot.records, Entry.Kind.SNAPSHOT, slot.toBytes(), new Receipt() {
            @Override
            public void safe() {
                loop.dispatch(() -> {
                    slot.written = accepted;
                    written.run();
                });
            }

            @Override
            public void failed(JournalException cause) {
                loop.dispatch(() -> reread(name, slot));
            }
        });
    }

    /**
     * Ignores proposals for the register until its record count has been read back. Memory may be ahead of the journal,
     * but no proposer has seen that state, and the next record includes it and is durable before the next response.
     */
    private void reread(String name, Slot slot) {
        if (slot.uncertain) {
            return;
        }
        slot.uncertain = true;
        var unused = journal.readAsync(PREFIX + name)
                .whenComplete((stored, failure) -> loop.dispatch(() -> {
                    if (stored != null) {
                        slot.records = stored.sequence();
                        slot.uncertain = false;
                    }
                }));
    }
}
