package dev.casty.cluster.routing;

import dev.casty.ActorRef;
import dev.casty.Recipient;
import dev.casty.ReplyTo;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.messaging.ActorPaths;
import dev.casty.cluster.messaging.ExportTable;
import dev.casty.cluster.messaging.RemoteAsker;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.codec.ValueType;
import dev.casty.runtime.actor.delivery.StoredReplyTo;
import dev.casty.runtime.actor.failure.ExceptionTypes;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.host.HostedPath;
import dev.casty.runtime.actor.host.PendingAsk;
import dev.casty.runtime.durable.layout.StoredPaths;
import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.spi.ActorType;
import dev.casty.spi.Addresses;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.KeyedSystem;
import dev.casty.spi.Protocol;
import dev.casty.spi.Target;
import java.util.Collection;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serializes actor refs and reply handles in a cluster. A clustered actor is written as its name. Any other actor is
 * written as its node, its export number and its path, which is the only part that outlives the process. A pending ask
 * is written as its node and export number.
 *
 * @param targets supplied lazily, because the targets in turn depend on the codec
 */
public record RefCodec(Peer self, ExportTable exports, TypeIndex types, Supplier<NamedTargets> targets, Use use)
        implements Addresses, ExceptionTypes.Source {
    private static final int ACTOR_PARTS = 5;
    private static final int ASKER_PARTS = 4;
    /** The size of a ref to an unnamed actor, as written by a standalone system. */
    private static final int LOCAL_PARTS = 2;

    /** The context in which refs are serialized. */
    public enum Use {
        MESSAGES,
        /** Actor specs, which may have been stored long ago or just received from another node. */
        SPECS,
        /** The states of sharded actors. A ref may be older than the running actors, and then resolves by its path. */
        SHARDED_STATES,
        /** Like those states, but read only by this node, whose address may have changed by then. */
        OWN_STATES
    }

    @Override
    public ExceptionTypes exceptionTypes() {
        return types.exceptions();
    }

    @Override
    public Collection<ActorType<?, ?>> actorTypes() {
        return types.all().values();
    }

    @Override
    public void packActor(Packer out, Target actor) {
        switch (actor) {
            case ClusteredTarget named -> out.packString(spell(named.name(), named.type()));
            case HostedActor cell
            when ActorPaths.isClustered(cell) -> out.packString(spell(ActorPaths.nameOf(cell), cell.actorType()));
            case HostedActor cell when isNodeLocal(cell.path()) && cell.hasLastingPath() -> out.packString(cell.path());
            case HostedActor cell -> packActor(out, self, exports.export(cell), cell.path());
            case RemoteTarget remote ->
                packActor(out, remote.link().peer(), remote.address().number(), remote.path());
            case HostedPath byPath when isNodeLocal(byPath.path()) -> out.packString(byPath.path());
            case HostedPath byPath -> packActor(out, self, exports.export(byPath), byPath.path());
            default -> throw new AssertionError(actor);
        }
    }

    /** In a state, a name is spelled like the journal's keys, which a single process may have chosen. */
    private String spell(String name, ActorType<?, ?> type) {
        return use == Use.SHARDED_STATES && type.durable()
                ? StoredPaths.of(targets.get().context().local().ownJournal(), name)
                : name;
    }

    private static void packActor(Packer out, Peer peer, long number, String path) {
        out.packArrayHeader(ACTOR_PARTS);
        packPeer(out, peer);
        out.packLong(number);
        out.packString(path);
    }

    private static void packPeer(Packer out, Peer peer) {
        out.packString(peer.address().host());
        out.packInt(peer.address().port());
        out.packLong(peer.uid());
    }

    private static Peer unpackPeer(Unpacker in) {
        return new Peer(new NodeAddress(in.unpackString(), in.unpackInt()), in.unpackLong());
    }

    @Override
    public Target unpackActor(Unpacker in, ActorType<?, ?> type) {
        if (in.nextType() == ValueType.STRING) {
            return named(in.unpackString(), type);
        }
        int parts = in.unpackArrayHeader();
        if (parts == LOCAL_PARTS && isInState()) {
            var path = in.unpackString();
            in.unpackLong();
            return byPath(path, type); // An unnamed actor from an earlier run.
        }
        check(parts, ACTOR_PARTS, "an actor's address");
        var peer = unpackPeer(in);
        long number = in.unpackLong();
        var path = in.unpackString();
        if (peer.equals(self)
                && exports.actor(number) instanceof HostedActor cell
                && !(isInState() && cell.isStopped())) {
            return cell;
        }
        var context = targets.get().context();
        var known = context.local().byPath(path, type);
        // Resolve by path if the ref is from an earlier run of this node, or to a child of a clustered actor that now
        // runs here.
        return peer.address().equals(self.address())
                        || (isInState() && ActorPaths.isClusterPath(path) && known.isTopLevelRunning())
                ? known
                : new RemoteTarget(
                        context,
                        context.links().to(peer),
                        new ActorAddress.Exported(number),
                        path,
                        context.tables().of(type),
                        type.standsFor().durable());
    }

    /** Returns whether the path alone identifies the actor, because only this node will read it. */
    private boolean isNodeLocal(String path) {
        return use == Use.OWN_STATES && !ActorPaths.isClusterPath(path);
    }

    private boolean isInState() {
        return use == Use.SHARDED_STATES || use == Use.OWN_STATES;
    }

    /** Resolves a cluster-wide name or, in a state, the path of a local actor. */
    private Target named(String written, ActorType<?, ?> type) {
        var name = use == Use.MESSAGES ? written : targets.get().translateName(written, type);
        var key = type.key();
        // A state that was copied from another kind of journal doesn't know the scope of keyed actors in this cluster.
        if (key != null
                && use == Use.SHARDED_STATES
                && (name.startsWith("/") || !name.equals(written))
                && key.parse(ActorPaths.withoutScope(name)) != null
                && targets.get().context().system() instanceof KeyedSystem system) {
            return system.keyedTarget(key, ActorPaths.withoutScope(name));
        }
        var adopted = use == Use.SHARDED_STATES && name.startsWith("/") ? clustered(name, type) : null;
        if (adopted != null) {
            return adopted;
        }
        boolean isPath = name.startsWith("/")
                || (ShardedName.isKey(name) && ShardedName.parse(name).isChild());
        return isInState() && isPath ? byPath(name, type) : targets.get().refTarget(name, type);
    }

    /**
     * Resolves the path that a single process has stored for an actor that is not durable, if the actor or its
     * top-level ancestor is now clustered. Returns null if it is local to this node.
     */
    private @Nullable Target clustered(String path, ActorType<?, ?> type) {
        var name = path.substring(1);
        if (name.indexOf('/') >= 0) {
            var child = byPath(ShardedName.ofShared(name).key(), type);
            return child.isTopLevelRunning() ? child : null;
        }
        var known = targets.get().existingTarget(name);
        return known != null && known.isSpawnedHere() && known.type() == type ? known : null;
    }

    private HostedPath byPath(String path, ActorType<?, ?> type) {
        return targets.get().context().local().byPath(path, type);
    }

    private static void check(int found, int parts, String what) {
        if (found != parts) {
            throw new CodecException("expected " + what + " with " + parts + " parts");
        }
    }

    @Override
    public void packAnyActor(Packer out, ActorRef actor) {
        var ref = GeneratedRef.of(actor);
        out.packArrayHeader(2);
        out.packString(ref.actorType().stableName());
        packActor(out, ref.target());
    }

    @Override
    public ActorRef unpackAnyActor(Unpacker in) {
        check(in.unpackArrayHeader(), 2, "an actor's class and address");
        var type = types.require(in.unpackString());
        return type.ref(unpackActor(in, type));
    }

    @Override
    public void packRecipient(Packer out, Recipient<?> recipient, Protocol protocol) {
        var ref = GeneratedRef.behind(recipient);
        if (ref != null) {
            packAnyActor(out, ref);
            return;
        }
        switch (recipient) {
            case PendingAsk ask -> packAsker(out, self, exports.export(new ExportTable.Asker(ask, protocol)));
            case StoredReplyTo request -> request.write(out);
            case RemoteAsker asker -> packAsker(out, asker.link().peer(), asker.number());
            // The message was sent without an ask, so there is no reply address.
            case ReplyTo<?> _ -> out.packBoolean(false);
            default ->
                throw new CodecException(
                        "a recipient of class " + recipient.getClass().getName()
                                + " is not serializable: only actor refs and a handler's ReplyTo can be sent to other"
                                + " nodes");
        }
    }

    private static void packAsker(Packer out, Peer peer, long number) {
        out.packArrayHeader(ASKER_PARTS);
        packPeer(out, peer);
        out.packLong(number);
    }

    @Override
    public Recipient<?> unpackRecipient(Unpacker in, Protocol protocol) {
        var context = targets.get().context();
        if (in.nextType() == ValueType.MAP) {
            return StoredReplyTo.read(in);
        }
        if (in.nextType() == ValueType.BOOLEAN) {
            in.unpackBoolean();
            return context.local().deadLetterReplyTo();
        }
        if (in.nextType() == ValueType.INTEGER && isInState()) {
            in.unpackLong(); // An ask from an earlier run as a standalone system.
            return context.local().deadLetterReplyTo();
        }
        int parts = in.unpackArrayHeader();
        if (parts == 2) {
            var type = types.require(in.unpackString());
            return GeneratedRef.of(type.ref(unpackActor(in, type))).anyRecipient();
        }
        if (parts != ASKER_PARTS) {
            throw new CodecException("expected the address of an actor or of an asker");
        }
        var peer = unpackPeer(in);
        long number = in.unpackLong();
        if (!peer.equals(self)) {
            return new RemoteAsker(
                    context.replies(),
                    context.links().to(peer),
                    number,
                    context.tables().of(protocol));
        }
        var asker = exports.asker(number);
        return asker == null ? context.local().deadLetterReplyTo() : asker.ask();
    }
}
