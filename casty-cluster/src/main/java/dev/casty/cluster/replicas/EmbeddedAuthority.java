package dev.casty.cluster.replicas;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.authority.Register;
import dev.casty.cluster.authority.register.Acceptor;
import dev.casty.cluster.authority.register.Amendments;
import dev.casty.cluster.authority.register.Charter;
import dev.casty.cluster.authority.register.Charters;
import dev.casty.cluster.authority.register.Founding;
import dev.casty.cluster.authority.register.FoundingMessage;
import dev.casty.cluster.authority.register.Recollection;
import dev.casty.cluster.authority.register.RegisterAuthority;
import dev.casty.cluster.authority.register.RegisterCodec;
import dev.casty.cluster.authority.register.RegisterMessage;
import dev.casty.cluster.authority.register.RegisterMessage.Names;
import dev.casty.cluster.authority.register.RegisterMessage.Recall;
import dev.casty.cluster.authority.register.RegisterMessage.Recalled;
import dev.casty.cluster.authority.register.RegisterMessage.Request;
import dev.casty.cluster.authority.register.RegisterMessage.Response;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.transport.Lane;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.transport.Transport;
import dev.casty.cluster.transport.Unreached;
import dev.casty.cluster.wire.MalformedException;
import dev.casty.cluster.wire.Primitives;
import dev.casty.journal.OpenJournal;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's part in the coordination store that the founders run: a Paxos proposer and, on a founder, an acceptor.
 * Its messages use their own frames on the control lane, ahead of other traffic. Confined to the event loop unless
 * stated otherwise.
 */
public final class EmbeddedAuthority implements JournalTrust.Memory {
    /** The first byte of a frame is its kind. Membership frames use lower values. */
    private static final int REGISTER_FRAME = 64;

    private static final int FOUNDING_FRAME = 65;
    /** A request preceded by its voter configuration. The initial configuration uses plain register frames. */
    private static final int AMENDED_FRAME = 66;
    /** The response to a request whose voter configuration is outdated. */
    private static final int CHARTER_FRAME = 67;

    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedAuthority.class);

    private final Peer self;
    private final long store;
    private final boolean hasJournal;
    private final StoreLocations stores;
    private final Transport transport;
    private final Loop loop;
    private final OpenJournal journal;
    private final Acceptor acceptor;
    private final Charters charters;
    private volatile @Nullable RegisterAuthority proposer;
    private volatile @Nullable Amendments amendments;
    private @Nullable Founding founding;
    private @Nullable Recollection recollection;
    /** Starts the bootstrap when other nodes expect this node to take part. */
    private volatile Runnable invitation = () -> {};

    private Runnable learnt = () -> {};

    /** Why no decisions can be made yet; empty once the founders have agreed. */
    private String lacking = "";

    /**
     * Blocks while it recovers the acceptor and the voter configuration from the journal.
     *
     * @param outlives whether the journal survives the process
     */
    EmbeddedAuthority(
            Peer self, long store, StoreLocations stores, Transport transport, OpenJournal journal, boolean outlives) {
        hasJournal = outlives;
        this.self = self;
        this.store = store;
        this.stores = stores;
        this.transport = transport;
        this.journal = journal;
        loop = transport.loop();
        acceptor = Acceptor.open(journal, loop);
        charters = Charters.open(journal, loop);
        transport.origin().set(Charters.known(journal).origin());
    }

    @Override
    public void votes(boolean on) {
        acceptor.votes(on);
    }

    /** Asks enough other founders to form a majority with this node. Call it once. */
    @Override
    public void recall(String name, Consumer<Collection<Register>> told) {
        recollection = new Recollection(name, self.uid(), store, this::charter, loop, this::ask, told);
        recollection.begin();
    }

    /** Creates the proposer, which works as soon as the founders are known. Call it once, on any thread. */
    RegisterAuthority begin(RandomGenerator random, long patienceNanos) {
        var made = new RegisterAuthority(self.uid(), loop, random, patienceNanos, this::ask);
        amendments = new Amendments(self.uid(), loop, made, patienceNanos, this::ask);
        proposer = made;
        loop.execute(() -> made.follow(charters.newest()));
        return made;
    }

    /** Agrees with the founders on their storage IDs. Blocks while it reads the journal. Call it once. */
    void found(List<NodeAddress> founders, Consumer<List<Long>> founded) {
        var named = founders.contains(self.address())
                ? self.address()
                : founders.stream().filter(transport::isHere).findFirst().orElse(self.address());
        var known = charters.newest();
        var notYet = "the founders " + founders + " have not all met yet";
        var made = Founding.open(founders, named, store, known, journal, loop, new Founding.Effects() {
            @Override
            public void send(NodeAddress founder, FoundingMessage message) {
                EmbeddedAuthority.this.send(founder, message);
            }

            @Override
            public boolean hasHeardFromAll() {
                return stores.allAnnounced();
            }

            @Override
            public void founded(List<Long> stores) {
                lacking = "";
                founded.accept(stores);
                tellOthers();
            }

            @Override
            public void inform(String text) {
                LOG.info("{}: {}", self.address(), text);
            }

            @Override
            public void complain(String text) {
                LOG.error("{}: {}", self.address(), text);
                if (!lacking.isEmpty()) {
                    lacking = text;
                }
            }
        });
        loop.execute(() -> {
            founding = made;
            lacking = notYet;
            made.begin();
        });
    }

    /** Sets the task that runs on the loop when peers expect this node to bootstrap. Call it before the start. */
    public void whenFoundersAreNeeded(Runnable task) {
        invitation = task;
    }

    /** Starts the bootstrap if possible, because other nodes expect this node to take part. */
    void invited() {
        invitation.run();
    }

    /** Returns why no decisions can be made yet, or an empty string once the founders have agreed. */
    String lacking() {
        return lacking;
    }

    @Override
    public void stop() {
        if (founding != null) {
            founding.stop();
        }
        if (recollection != null) {
            recollection.stop();
        }
    }

    boolean hasJournal() {
        return hasJournal;
    }

    StoreAnnouncement announcement(boolean sharesJournal, boolean isNew, boolean isStale) {
        return new StoreAnnouncement(store, true, true, hasJournal, true, sharesJournal, isNew, isStale, charter());
    }

    /** Returns the component that reconfigures the voters, or null before {@link #begin}. */
    @Nullable
    Amendments amendments() {
        return amendments;
    }

    /** Returns the newest voter configuration that this node knows. */
    Charter charter() {
        var known = proposer;
        return known == null ? charters.newest() : known.charter();
    }

    /** Also reaches the nodes that don't use the founders, because they too must know their cluster. */
    private void tellOthers() {
        learn(charter());
        stores.readersOfCharters().forEach(each -> tell(each, charter()));
    }

    /**
     * Adopts a peer's voter configuration if it is newer. If it belongs to a separately bootstrapped cluster, rejects
     * the peer and returns false.
     */
    boolean learn(Peer from, Charter charter) {
        if (transport.origin().fits(charter.origin())) {
            learn(charter);
            return true;
        }
        transport.reject(from, Unreached.FOUNDED_APART.text());
        return false;
    }

    private void learn(Charter charter) {
        if (charter.first().isEmpty()) {
            return;
        }
        transport.origin().set(charter.origin());
        charters.remember(Charter.of(charter.first()));
        var known = proposer;
        if (known != null) {
            known.follow(charter);
        }
        if (founding != null) {
            founding.learn(charter);
        }
        charters.obey(charter, () -> {}, newer -> {});
        loop.execute(learnt);
    }

    /** Sets a task that runs after a peer has reported the founders and the rest of its announcement was processed. */
    void whenLearnt(Runnable task) {
        learnt = task;
    }

    private void ask(long founder, Charter charter, Request request) {
        if (founder == store) {
            loop.execute(() -> obey(charter, request, response -> answered(store, response), this::learn));
            return;
        }
        var peer = stores.liveWith(founder);
        if (request instanceof Recall recall && peer != null && !stores.knowsCharters(peer)) {
            // The peer's Casty version does not support this request.
            answered(founder, Recalled.nothing(recall));
        } else if (peer != null && charter.number() <= 0) {
            send(peer, request);
        } else if (peer != null && stores.knowsCharters(peer)) {
            send(peer, AMENDED_FRAME, out -> {
                charter.write(out);
                RegisterCodec.write(out, request);
            });
        }
    }

    private void obey(Charter charter, Request request, Consumer<Response> back, Consumer<Charter> refused) {
        charters.obey(charter, () -> acceptor.received(request, back), refused);
    }

    private void answered(long founder, Response response) {
        loop.execute(() -> {
            var asked = proposer;
            var changing = amendments;
            if (response instanceof Recalled told && recollection != null) {
                recollection.received(founder, told);
            }
            if (response instanceof Names names && changing != null) {
                changing.received(founder, names);
            } else if (asked != null) {
                asked.received(founder, response);
            }
        });
    }

    private void send(Peer peer, RegisterMessage message) {
        send(peer, REGISTER_FRAME, out -> RegisterCodec.write(out.writeLong(store), message));
    }

    private void send(Peer peer, int kind, Consumer<ByteBuf> content) {
        var frame = PooledByteBufAllocator.DEFAULT.buffer().writeByte(kind);
        content.accept(frame);
        transport.send(peer.address(), Lane.CONTROL, frame);
    }

    private void tell(Peer peer, Charter known) {
        if (stores.knowsCharters(peer)) {
            send(peer, CHARTER_FRAME, known::write);
        }
    }

    private void send(NodeAddress to, FoundingMessage message) {
        var frame = PooledByteBufAllocator.DEFAULT.buffer();
        message.write(frame.writeByte(FOUNDING_FRAME));
        transport.send(to, Lane.CONTROL, frame);
    }

    /** Returns whether a control frame is meant for {@link #received}. */
    public static boolean isForIt(ByteBuf frame) {
        return frame.isReadable() && frame.getByte(frame.readerIndex()) >= REGISTER_FRAME;
    }

    public void received(Peer from, ByteBuf frame) {
        int kind = frame.readByte();
        switch (kind) {
            case REGISTER_FRAME -> {
                long sender = Primitives.readLong(frame);
                switch (RegisterCodec.read(frame)) {
                    case Request request -> requested(from, Charter.of(List.of()), request);
                    case Response response -> answered(sender, response);
                }
            }
            case FOUNDING_FRAME -> {
                var said = FoundingMessage.read(frame);
                if (founding == null) {
                    invitation.run();
                } else {
                    founding.received(from.address(), said, answer -> send(from.address(), answer));
                }
            }
            case AMENDED_FRAME -> {
                var charter = Charter.read(frame);
                if (RegisterCodec.read(frame) instanceof Request request) {
                    requested(from, charter, request);
                }
            }
            case CHARTER_FRAME -> learn(from, Charter.read(frame));
            default -> throw new MalformedException("unknown frame kind " + kind);
        }
    }

    private void requested(Peer from, Charter charter, Request request) {
        if (transport.origin().fits(charter.origin())) {
            obey(charter, request, response -> send(from, response), newer -> tell(from, newer));
        }
        learn(from, charter);
    }
}
