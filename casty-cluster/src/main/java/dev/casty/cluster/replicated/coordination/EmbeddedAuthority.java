package dev.casty.cluster.replicated.coordination;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.authority.Register;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.ownership.ShardAssignment;
import dev.casty.cluster.ownership.StorageRoster;
import dev.casty.cluster.replicated.journal.StaleJournalCheck;
import dev.casty.cluster.replicated.paxos.Acceptor;
import dev.casty.cluster.replicated.paxos.BootstrapMessage;
import dev.casty.cluster.replicated.paxos.PaxosCodec;
import dev.casty.cluster.replicated.paxos.PaxosMessage;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Names;
import dev.casty.cluster.replicated.paxos.PaxosMessage.ReadResult;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Request;
import dev.casty.cluster.replicated.paxos.PaxosMessage.Response;
import dev.casty.cluster.replicated.paxos.Proposer;
import dev.casty.cluster.replicated.paxos.Reconfiguration;
import dev.casty.cluster.replicated.paxos.RecoveryRead;
import dev.casty.cluster.replicated.paxos.VoterBootstrap;
import dev.casty.cluster.replicated.paxos.VoterConfigStore;
import dev.casty.cluster.storage.PeerStorages;
import dev.casty.cluster.storage.StorageAnnouncement;
import dev.casty.cluster.storage.VoterConfig;
import dev.casty.cluster.transport.ConnectFailure;
import dev.casty.cluster.transport.Lane;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.transport.Transport;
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
public final class EmbeddedAuthority implements StaleJournalCheck.CoordinationStore {
    /** The first byte of a frame is its kind. Membership frames use lower values. */
    private static final int REGISTER_FRAME = 64;

    private static final int BOOTSTRAP_FRAME = 65;
    /** A request preceded by its voter configuration. The initial configuration uses plain register frames. */
    private static final int RECONFIGURED_FRAME = 66;
    /** The sender's voter configuration, for example in response to a request under an outdated one. */
    private static final int VOTERS_FRAME = 67;

    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedAuthority.class);

    private final Peer self;
    private final long storageId;
    private final boolean hasJournal;
    private final boolean remembersOnlyFounders;
    private final PeerStorages storages;
    private final Transport transport;
    private final Loop loop;
    private final OpenJournal journal;
    private final Acceptor acceptor;
    private final VoterConfigStore voterConfigs;
    private volatile @Nullable Proposer proposer;
    private volatile @Nullable Reconfiguration reconfiguration;
    private @Nullable VoterBootstrap bootstrap;
    private @Nullable RecoveryRead recoveryRead;
    private int comparisons;
    /** Starts the bootstrap when other nodes expect this node to take part. */
    private volatile Runnable onFoundersNeeded = () -> {};

    private Runnable onVotersLearned = () -> {};

    /** Why no decisions can be made yet; empty once the founders have agreed. */
    private String unavailableReason = "";

    /**
     * Blocks while it recovers the acceptor and the voter configuration from the journal.
     *
     * @param persistent whether the journal survives the process
     */
    public EmbeddedAuthority(
            Peer self,
            long storageId,
            PeerStorages storages,
            Transport transport,
            OpenJournal journal,
            boolean persistent) {
        hasJournal = persistent;
        this.self = self;
        this.storageId = storageId;
        this.storages = storages;
        this.transport = transport;
        this.journal = journal;
        loop = transport.loop();
        acceptor = new Acceptor(journal, loop);
        voterConfigs = new VoterConfigStore(journal, loop);
        var voters = VoterConfigStore.readNewest(journal);
        transport.identity().setBootstrapId(voters.bootstrapId());
        var roster = StorageRoster.of(Acceptor.highestAccepted(List.of(journal::read), StorageRoster.REGISTER));
        remembersOnlyFounders =
                voters.voters().contains(storageId) && voters.initialVoters().containsAll(roster.stores());
    }

    /**
     * Returns whether this node's previous run ended with no node on the roster except initial founders. Only a voter
     * stores the roster, so this is false for any other node, and for a new journal. Thread-safe.
     */
    public boolean remembersOnlyFounders() {
        return remembersOnlyFounders;
    }

    @Override
    public void setVoting(boolean on) {
        acceptor.setVoting(on);
    }

    /** Asks enough other founders to form a majority with this node. Call it once. */
    @Override
    public void readRegister(String name, Consumer<Collection<Register>> callback) {
        recoveryRead = new RecoveryRead(name, self.uid(), storageId, this::voters, loop, this::sendRequest, callback);
        recoveryRead.start();
    }

    /** Creates the proposer, which works as soon as the founders are known. Call it once, on any thread. */
    public Proposer startProposer(RandomGenerator random, long timeoutNanos) {
        var created =
                new Proposer(self.uid(), loop, random, timeoutNanos, ShardAssignment::isRegister, this::sendRequest);
        reconfiguration = new Reconfiguration(self.uid(), loop, created, timeoutNanos, this::sendRequest);
        proposer = created;
        loop.execute(() -> created.adopt(voterConfigs.newest()));
        return created;
    }

    /** Agrees with the founders on their storage IDs. Blocks while it reads the journal. Call it once. */
    public void bootstrap(List<NodeAddress> founders, Consumer<List<Long>> founded) {
        var ownAddress = founders.contains(self.address())
                ? self.address()
                : founders.stream().filter(transport::isLocal).findFirst().orElse(self.address());
        var known = voterConfigs.newest();
        var notYet = "the founders " + founders + " have not all met yet";
        var created =
                new VoterBootstrap(founders, ownAddress, storageId, known, journal, loop, new VoterBootstrap.Effects() {
                    @Override
                    public void send(NodeAddress founder, BootstrapMessage message) {
                        EmbeddedAuthority.this.send(founder, message);
                    }

                    @Override
                    public boolean hasHeardFromAll() {
                        return storages.allAnnounced();
                    }

                    @Override
                    public void bootstrapped(List<Long> storageIds) {
                        unavailableReason = "";
                        founded.accept(storageIds);
                        broadcastVoters();
                    }

                    @Override
                    public void info(String text) {
                        LOG.info("{}: {}", self.address(), text);
                    }

                    @Override
                    public void warn(String text) {
                        LOG.error("{}: {}", self.address(), text);
                        if (!unavailableReason.isEmpty()) {
                            unavailableReason = text;
                        }
                    }
                });
        loop.execute(() -> {
            bootstrap = created;
            unavailableReason = notYet;
            created.start();
        });
    }

    /** Sets the task that runs on the loop when peers expect this node to bootstrap. Call it before the start. */
    public void whenFoundersAreNeeded(Runnable task) {
        onFoundersNeeded = task;
    }

    /** Starts the bootstrap if possible, because other nodes expect this node to take part. */
    public void requestBootstrap() {
        onFoundersNeeded.run();
    }

    /** Returns why no decisions can be made yet, or an empty string once the founders have agreed. */
    public String unavailableReason() {
        return unavailableReason;
    }

    @Override
    public void stop() {
        if (bootstrap != null) {
            bootstrap.stop();
        }
        if (recoveryRead != null) {
            recoveryRead.stop();
        }
    }

    boolean hasJournal() {
        return hasJournal;
    }

    public StorageAnnouncement announcement(boolean isNew, boolean isStale) {
        return new StorageAnnouncement(storageId, hasJournal, false, isNew, isStale, voters());
    }

    /** Returns the component that reconfigures the voters, or null before {@link #startProposer}. */
    @Nullable
    Reconfiguration reconfiguration() {
        return reconfiguration;
    }

    /** Returns the newest voter configuration that this node knows. */
    public VoterConfig voters() {
        var known = proposer;
        return known == null ? voterConfigs.newest() : known.config();
    }

    /** Also reaches the nodes that don't use the founders, because they too must know their cluster. */
    void broadcastVoters() {
        learn(voters());
        storages.announcedPeers().forEach(each -> sendVoters(each, voters()));
    }

    /**
     * Sends the known configuration to the next peer in turn, which responds if it has a newer one. A node whose known
     * founders have all left has no other way to find their successors.
     */
    void compareVoters() {
        var peers = storages.announcedPeers();
        if (!peers.isEmpty() && !voters().voters().isEmpty()) {
            sendVoters(peers.get(Math.floorMod(comparisons++, peers.size())), voters());
        }
    }

    private void onVoters(Peer from, VoterConfig theirs) {
        if (!learn(from, theirs)) {
            return;
        }
        if (voters().number() > theirs.number()) {
            sendVoters(from, voters());
        }
        if (proposer == null && !theirs.voters().isEmpty()) {
            requestBootstrap(); // This node joined before the founders met, and must take its share of the shards.
        }
    }

    /**
     * Adopts a peer's voter configuration if it is newer. If it belongs to a separately bootstrapped cluster, rejects
     * the peer and returns false.
     */
    public boolean learn(Peer from, VoterConfig voters) {
        if (transport.identity().isCompatibleWith(voters.bootstrapId())) {
            learn(voters);
            return true;
        }
        transport.reject(from, ConnectFailure.FOUNDED_APART.text());
        return false;
    }

    private void learn(VoterConfig voters) {
        if (voters.initialVoters().isEmpty()) {
            return;
        }
        transport.identity().setBootstrapId(voters.bootstrapId());
        voterConfigs.storeInitial(VoterConfig.of(voters.initialVoters()));
        var known = proposer;
        if (known != null) {
            known.adopt(voters);
        }
        if (bootstrap != null) {
            bootstrap.learn(voters);
        }
        voterConfigs.runUnder(voters, () -> {}, newer -> {});
        loop.execute(onVotersLearned);
    }

    /** Sets a task that runs after a peer has reported the founders and the rest of its announcement was processed. */
    public void whenVotersLearned(Runnable task) {
        onVotersLearned = task;
    }

    private void sendRequest(long founder, VoterConfig voters, Request request) {
        if (founder == storageId) {
            loop.execute(() -> accept(voters, request, response -> onResponse(storageId, response), this::learn));
            return;
        }
        var peer = storages.livePeer(founder);
        if (peer != null && voters.number() <= 0) {
            send(peer, request);
        } else if (peer != null) {
            send(peer.address(), RECONFIGURED_FRAME, out -> {
                voters.write(out);
                PaxosCodec.write(out, request);
            });
        }
    }

    private void accept(VoterConfig voters, Request request, Consumer<Response> reply, Consumer<VoterConfig> refused) {
        voterConfigs.runUnder(voters, () -> acceptor.received(request, reply), refused);
    }

    private void onResponse(long founder, Response response) {
        loop.execute(() -> {
            var currentProposer = proposer;
            var currentReconfiguration = reconfiguration;
            if (response instanceof ReadResult recalled && recoveryRead != null) {
                recoveryRead.received(founder, recalled);
            }
            if (response instanceof Names names && currentReconfiguration != null) {
                currentReconfiguration.received(founder, names);
            } else if (currentProposer != null) {
                currentProposer.received(founder, response);
            }
        });
    }

    private void send(Peer peer, PaxosMessage message) {
        send(peer.address(), REGISTER_FRAME, out -> PaxosCodec.write(out.writeLong(storageId), message));
    }

    private void send(NodeAddress to, int kind, Consumer<ByteBuf> content) {
        var frame = PooledByteBufAllocator.DEFAULT.buffer().writeByte(kind);
        content.accept(frame);
        transport.send(to, Lane.CONTROL, frame);
    }

    private void sendVoters(Peer peer, VoterConfig known) {
        if (storages.hasAnnounced(peer)) {
            send(peer.address(), VOTERS_FRAME, known::write);
        }
    }

    private void send(NodeAddress to, BootstrapMessage message) {
        send(to, BOOTSTRAP_FRAME, message::write);
    }

    /** Returns whether a control frame is meant for {@link #received}. */
    public static boolean handles(ByteBuf frame) {
        return frame.isReadable() && frame.getByte(frame.readerIndex()) >= REGISTER_FRAME;
    }

    public void received(Peer from, ByteBuf frame) {
        int kind = frame.readByte();
        switch (kind) {
            case REGISTER_FRAME -> {
                long sender = Primitives.readLong(frame);
                switch (PaxosCodec.read(frame)) {
                    case Request request -> onRequest(from, VoterConfig.of(List.of()), request);
                    case Response response -> onResponse(sender, response);
                }
            }
            case BOOTSTRAP_FRAME -> {
                var message = BootstrapMessage.read(frame);
                if (bootstrap == null) {
                    onFoundersNeeded.run();
                } else {
                    bootstrap.received(from.address(), message, answer -> send(from.address(), answer));
                }
            }
            case RECONFIGURED_FRAME -> {
                var voters = VoterConfig.read(frame);
                if (PaxosCodec.read(frame) instanceof Request request) {
                    onRequest(from, voters, request);
                }
            }
            case VOTERS_FRAME -> onVoters(from, VoterConfig.read(frame));
            default -> throw new MalformedException("unknown frame kind " + kind);
        }
    }

    private void onRequest(Peer from, VoterConfig voters, Request request) {
        if (transport.identity().isCompatibleWith(voters.bootstrapId())) {
            accept(voters, request, response -> send(from, response), newer -> sendVoters(from, newer));
        }
        learn(from, voters);
    }
}
