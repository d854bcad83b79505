package dev.casty.cluster.messaging;

import static dev.casty.cluster.wire.Primitives.readLong;
import static dev.casty.cluster.wire.Primitives.readVarint;

import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.AskException;
import dev.casty.MailboxFullException;
import dev.casty.SystemEvent;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.UnknownTypeException;
import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.ActorNameCache;
import dev.casty.cluster.link.DeliveryTrailer;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.link.TypeExchange;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.codec.CodecException;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.actor.delivery.CallSignal;
import dev.casty.runtime.actor.delivery.RequestTag;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.Barrier;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.host.PendingAsk;
import dev.casty.runtime.actor.origin.OriginMark;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.durable.effects.stream.EventRequest;
import dev.casty.runtime.durable.effects.stream.StreamProtocol;
import dev.casty.runtime.durable.transaction.HoldRequest;
import dev.casty.runtime.durable.transaction.LookupRequest;
import dev.casty.runtime.storage.StableHash;
import dev.casty.spi.Addresses;
import dev.casty.telemetry.MessageInfo;
import io.netty.buffer.ByteBuf;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Deserializes messages and asks from other nodes and delivers them to local actors.
 *
 * <p>A message waits in the {@link OverflowQueue} if the mailbox is full, and is forwarded if the actor has moved. This
 * class runs on the event loop and never blocks.
 */
public final class InboundMessages {
    private static final long WAIT_FOR_EVENTS = StableHash.of(StreamProtocol.WAIT_NAME);

    private final NodeAddress self;
    private final LocalActorLookup actors;
    private final MessageTables tables;
    private final Addresses addresses;
    private final OutboundReplies replies;
    private final ReplyOrder order;
    private final OverflowQueue overflow;
    private final IgnoredComponents ignored = new IgnoredComponents();
    private final ActorNameCache nameCache = new ActorNameCache();

    @SuppressWarnings("this-escape") // the overflow queue makes no calls before a message arrives
    public InboundMessages(
            NodeAddress self,
            LocalActorLookup actors,
            MessageTables tables,
            Addresses addresses,
            OutboundReplies replies,
            ReplyOrder order) {
        this.order = order;
        this.self = self;
        this.actors = actors;
        this.tables = tables;
        this.addresses = addresses;
        this.replies = replies;
        overflow = new OverflowQueue(replies.loop(), this::deliver);
    }

    public void tell(PeerLink from, Addressing addressing, ByteBuf item) {
        accept(new InboundMessage(from, 0, 0, addressing, ActorAddress.read(item, nameCache), readLong(item), item));
    }

    public void ask(PeerLink from, Addressing addressing, ByteBuf item) {
        long number = readVarint(item);
        long deadline = from.receivedAt() + TimeUnit.MILLISECONDS.toNanos(readVarint(item));
        var to = ActorAddress.read(item, nameCache);
        accept(new InboundMessage(from, number, deadline, addressing, to, readLong(item), item));
    }

    private void accept(InboundMessage inbound) {
        inbound.from().types().readSignature(inbound.payload());
        if ((overflow.hasBacklog(inbound.to()) || !deliver(inbound)) && !overflow.add(inbound)) {
            refuse(
                    inbound,
                    new MailboxFullException("the mailbox of " + pathOf(inbound.to()) + " on " + self
                            + " is full, and so is the overflow queue"));
        }
    }

    /**
     * Delivers, forwards or rejects a message. Returns false if the mailbox or the forwarder is full, in which case the
     * overflow queue is notified when there may be capacity.
     */
    boolean deliver(InboundMessage inbound) {
        if (inbound.messageId() == WAIT_FOR_EVENTS && inbound.isAsk()) {
            var watches = replies.local().eventWatches();
            return handOver(inbound, watches, tables.of(StreamProtocol.REQUESTS), element -> {
                watches.deliver(element);
                return true;
            });
        }
        var cell = actors.find(inbound.to());
        if (cell != null && (!cell.isStopped() || cell.hasPassivated())) {
            if (inbound.addressing() == Addressing.BY_KEY && !cell.isKeyed()) {
                refuse(inbound, notKeyed(cell));
                return true;
            }
            var older = actors.backlogForwarder(cell);
            return older == null ? deliver(inbound, cell) : !isBlocked(inbound, older) && forward(inbound, older);
        }
        var path = actors.exportedPath(inbound.to());
        if (path != null) {
            return handOver(inbound, path, tables.of(path.actorType()), element -> {
                path.deliver(element);
                return true;
            });
        }
        if (inbound.to() instanceof ActorAddress.Named named) {
            return forwardByName(inbound, named.name());
        }
        refuse(inbound, new ActorStoppedException("the actor on " + self + " has stopped", null));
        return true;
    }

    private static UnknownTypeException notKeyed(ActorEndpoint actor) {
        return new UnknownTypeException("the name '" + actor.path() + "' belongs to a "
                + actor.actorClass().getName()
                + ", not to the keyed class that was sent a message: choose another name");
    }

    /** Forwards a message to an actor that has moved, or that must first be activated here. */
    private boolean forwardByName(InboundMessage inbound, String name) {
        var hosted = actors.hosted(name);
        var target = hosted.forwarder(name);
        if (target == null) {
            refuse(inbound, hosted.absenceFailure(inbound.from(), name));
        } else if (inbound.addressing() == Addressing.BY_KEY && !target.isKeyed()) {
            hosted.notHere(inbound.from(), name);
            refuse(inbound, notKeyed(target));
        } else if (isBlocked(inbound, target)) {
            return false;
        } else {
            hosted.notHere(inbound.from(), name);
            forward(inbound, target);
        }
        return true;
    }

    private boolean isBlocked(InboundMessage inbound, Forwarder target) {
        return target.waitIfBlocked(() -> overflow.onCapacity(inbound.to()));
    }

    private boolean forward(InboundMessage inbound, Forwarder target) {
        int bytes = inbound.payload().readableBytes();
        return handOver(inbound, target, tables.of(target.type()), element -> {
            target.forwardInbound(inbound.from(), element, bytes);
            return true;
        });
    }

    /** Routes an incoming barrier along the same path as the messages before it. */
    public void barrier(PeerLink from, Barrier barrier, ActorAddress to) {
        overflow.afterBacklog(to, () -> deliverBarrier(from, barrier, to));
    }

    /** Reaches a barrier once each actor of a shard has handled its earlier messages, here or on another node. */
    public void shardBarrier(PeerLink from, Barrier barrier, ByteBuf item) {
        var shard = Shard.read(item);
        var names = new TreeSet<>(actors.withPendingMessages(shard));
        for (var each : overflow.actors()) {
            if (each instanceof ActorAddress.Named named
                    && ShardedName.isKey(named.name())
                    && ShardedName.parse(named.name()).shard().equals(shard)) {
                names.add(named.name());
            }
        }
        var countDown = RemoteBarriers.countDown(names.size() + 1, barrier::reach);
        names.forEach(name -> barrier(from, new Barrier(countDown), new ActorAddress.Named(name)));
        countDown.run();
    }

    private void deliverBarrier(PeerLink from, Barrier barrier, ActorAddress to) {
        var cell = actors.find(to);
        var elsewhere = to instanceof ActorAddress.Named named
                ? actors.hosted(named.name()).forwarder(named.name())
                : null;
        var older = cell == null ? null : actors.backlogForwarder(cell);
        if (older != null) {
            older.forwardInbound(from, barrier, 0);
        } else if (cell != null) {
            cell.enqueueBarrier(barrier);
        } else if (elsewhere != null) {
            elsewhere.forwardInbound(from, barrier, 0);
        } else {
            barrier.reach();
        }
    }

    /** Runs a task once no message from another node waits for room in an actor's mailbox. Thread-safe. */
    public void afterBacklog(HostedActor cell, Runnable task) {
        if (overflow.isEmpty()) {
            task.run();
            return;
        }
        replies.loop()
                .execute(() -> overflow.actors().stream()
                        .filter(each -> actors.find(each) == cell)
                        .findFirst()
                        .ifPresentOrElse(each -> overflow.afterBacklog(each, task), task));
    }

    /** Handles a blocked sender's query whether it may resume. */
    public void onResumeQuery(PeerLink from, ActorAddress actor) {
        overflow.onResumeQuery(from, actor);
    }

    private boolean deliver(InboundMessage inbound, HostedActor cell) {
        return handOver(
                inbound,
                cell,
                tables.of(cell.actorType()),
                element -> cell.deliverOrWait(element, () -> overflow.onCapacity(inbound.to())));
    }

    private boolean handOver(InboundMessage inbound, ActorEndpoint to, MessageTable table, Predicate<Object> delivery) {
        if (inbound.messageId() == TaggedAsks.MESSAGE_ID && inbound.isAsk()) {
            return handOverTagged(inbound, to, table, delivery);
        }
        int number = table.numberOf(inbound.messageId());
        try {
            int start = inbound.payload().readerIndex();
            var content = read(inbound, new Unpacker(inbound.payload(), addresses), to, table, number);
            var element = inbound.isAsk() ? incomingAsk(inbound, content, to, table.reply(number)) : content;
            if (!delivery.test(element)) {
                inbound.payload().readerIndex(start); // it will be read again
                return false;
            }
        } catch (CodecException e) {
            refuse(
                    inbound,
                    new ActorFailedException(
                            to.path() + " on " + self + " can't read the " + table.name(number) + " that was sent: "
                                    + e.getMessage(),
                            e));
        } catch (MailboxFullException | UnknownTypeException e) {
            refuse(inbound, e);
        }
        return true;
    }

    /** Reads a message, and throws {@link UnknownTypeException} if this release must not handle it. */
    private Object read(InboundMessage inbound, Unpacker in, ActorEndpoint to, MessageTable table, int number) {
        if (number < 0) {
            throw new UnknownTypeException(to.path() + " on " + self
                    + " " + OutcomeCodec.UNKNOWN_MESSAGE + " that was sent: that node runs another version of the"
                    + " application, which accepts " + table);
        }
        inbound.from().types().requireReadable(table.message(number).type());
        var message = in.unpack(table.message(number));
        ignored.check(in, table.name(number), to, replies.local());
        var headers = TypeExchange.headers(inbound.payload());
        var content = observe(inbound, to, message);
        if (inbound.from().types().hasOtherVersion(table.message(number).type())
                || ObservedMessage.wasConverted(headers)) {
            content = replies.local().converted(content, to);
        }
        var mark = OriginMark.in(headers, inbound.isAsk());
        return mark == null ? content : replies.local().marked(content, to, mark);
    }

    /** Hands over a {@code once} request or a call. It reads a slice, so that the payload's trailers can be found. */
    private boolean handOverTagged(
            InboundMessage inbound, ActorEndpoint to, MessageTable table, Predicate<Object> delivery) {
        try {
            var position = DeliveryTrailer.read(inbound.payload());
            var in = new Unpacker(inbound.payload().slice(), addresses);
            var header = TaggedAsks.readHeader(in, position != null);
            int number = table.numberOf(header.messageId());
            var content = read(inbound, in, to, table, number);
            var tag = new RequestTag(header.kind(), header.name(), header.number());
            var reply = TaggedAsks.withStatus(table.reply(number));
            var asker = callerOf(inbound, reply, position != null);
            return delivery.test(replies.local().receivedRequest(content, to, asker, tag, position));
        } catch (CodecException e) {
            var text = to.path() + " on " + self + " can't read the request that was sent: " + e.getMessage();
            refuse(inbound, new ActorFailedException(text, e));
        } catch (MailboxFullException | UnknownTypeException e) {
            refuse(inbound, e);
        }
        return true;
    }

    /** Returns the message, wrapped if a message listener is observing it. */
    private Object observe(InboundMessage inbound, ActorEndpoint to, Object message) {
        var watch = replies.local().listeners().messages();
        if (watch == null
                || message instanceof EventRequest
                || message instanceof CallSignal
                || message instanceof HoldRequest
                || message instanceof LookupRequest) {
            return message;
        }
        boolean isAsk = inbound.isAsk() && DeliveryTrailer.read(inbound.payload()) == null;
        var kind = isAsk ? MessageInfo.Kind.ASK : MessageInfo.Kind.MESSAGE;
        var observed = watch.arrived(kind, to, message, TypeExchange.headers(inbound.payload()));
        return observed == null ? message : observed;
    }

    private PendingAsk incomingAsk(InboundMessage inbound, Object message, ActorEndpoint to, SentCodec reply) {
        var delivery = DeliveryTrailer.read(inbound.payload());
        var asker = callerOf(inbound, reply, delivery != null);
        return delivery == null
                ? replies.local().receivedAsk(message, to, asker)
                : replies.local().receivedDelivery(message, to, asker, delivery);
    }

    private InboundAsk callerOf(InboundMessage inbound, SentCodec reply, boolean isDelivery) {
        var actor = isDelivery ? null : TypeExchange.headers(inbound.payload()).get(ReplyOrder.CALLER);
        return new InboundAsk(replies, inbound.from(), inbound.askNumber(), reply, inbound.deadline(), order, actor);
    }

    private void refuse(InboundMessage inbound, AskException failure) {
        if (inbound.isAsk()) {
            replies.refuse(inbound.from(), inbound.askNumber(), failure);
        } else {
            replies.local()
                    .publishAs(
                            pathOf(inbound.to()),
                            new SystemEvent.DeadLetter(
                                    inbound.to().toString(),
                                    "a message from " + inbound.from(),
                                    String.valueOf(failure.getMessage())));
        }
    }

    private String pathOf(ActorAddress address) {
        if (address instanceof ActorAddress.Named named) {
            return ActorPaths.pathOf(named.name());
        }
        var cell = actors.find(address);
        var byPath = actors.exportedPath(address);
        return cell != null ? cell.path() : byPath != null ? byPath.path() : "an actor that has stopped";
    }
}
