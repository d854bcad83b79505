package dev.casty.cluster.messaging;

import static dev.casty.cluster.wire.Primitives.readLong;
import static dev.casty.cluster.wire.Primitives.readNumber;

import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.AskException;
import dev.casty.MailboxFullException;
import dev.casty.SystemEvent;
import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.UnknownTypeException;
import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.DeliveryTail;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.link.RecentNames;
import dev.casty.cluster.link.TypeExchange;
import dev.casty.codec.CodecException;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.host.Barrier;
import dev.casty.runtime.host.HostedActor;
import dev.casty.runtime.host.Participant;
import dev.casty.runtime.host.PendingAsk;
import dev.casty.spi.ActorType;
import dev.casty.spi.Addresses;
import dev.casty.telemetry.MessageInfo;
import io.netty.buffer.ByteBuf;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Deserializes messages and asks from other nodes and delivers them to local actors.
 *
 * <p>A message waits in the {@link OverflowQueue} if the mailbox is full, and is forwarded if the actor has moved. This
 * class runs on the event loop and never blocks.
 */
public final class InboundMessages {
    private final NodeAddress self;
    private final LocalActors actors;
    private final Addresses addresses;
    private final OutboundReplies replies;
    private final OverflowQueue overflow;
    private final RecentNames recent = new RecentNames();

    @SuppressWarnings("this-escape") // the overflow queue makes no calls before a message arrives
    public InboundMessages(NodeAddress self, LocalActors actors, Addresses addresses, OutboundReplies replies) {
        this.self = self;
        this.actors = actors;
        this.addresses = addresses;
        this.replies = replies;
        overflow = new OverflowQueue(replies.loop(), this::deliver);
    }

    public void tell(PeerLink from, ByteBuf item) {
        mail(new InboundMessage(from, 0, 0, ActorAddress.read(item, recent), readLong(item), item));
    }

    public void ask(PeerLink from, ByteBuf item) {
        mail(new InboundMessage(
                from,
                readNumber(item),
                readDeadline(from, item),
                ActorAddress.read(item, recent),
                readLong(item),
                item));
    }

    private static long readDeadline(PeerLink from, ByteBuf item) {
        return from.receivedAt() + TimeUnit.MILLISECONDS.toNanos(readNumber(item));
    }

    private void mail(InboundMessage mail) {
        mail.from().types().hear(mail.payload());
        if ((overflow.isBefore(mail.to()) || !deliver(mail)) && !overflow.add(mail)) {
            refuse(
                    mail,
                    new MailboxFullException(
                            "the mailbox of " + mail.to() + " on " + self + " is full, and so is the overflow queue"));
        }
    }

    /**
     * Delivers, forwards or rejects a message. Returns false if the mailbox is full, in which case the overflow queue
     * is notified when there may be capacity.
     */
    boolean deliver(InboundMessage mail) {
        var cell = actors.find(mail.to());
        if (cell != null && (!cell.isStopped() || cell.hasPassivated())) {
            var older = actors.olderMail(cell);
            return older == null ? deliver(mail, cell) : passOn(mail, older);
        }
        var kept = actors.kept(mail.to());
        if (kept != null) {
            return handOver(mail, kept, kept.actorType(), element -> {
                kept.deliver(element);
                return true;
            });
        }
        if (mail.to() instanceof ActorAddress.Named named) {
            follow(mail, named.name());
        } else {
            refuse(mail, new ActorStoppedException("the actor on " + self + " has stopped", null));
        }
        return true;
    }

    /** Forwards a message to an actor that has moved, or that must first be activated here. */
    private void follow(InboundMessage mail, String name) {
        var hosted = actors.hosted(name);
        var target = hosted.forwarder(name);
        if (target == null) {
            refuse(mail, hosted.absence(mail.from(), name));
        } else {
            hosted.notHere(mail.from(), name);
            passOn(mail, target);
        }
    }

    private boolean passOn(InboundMessage mail, Forwarder target) {
        return handOver(mail, target, target.type(), element -> {
            target.passOn(element);
            return true;
        });
    }

    /** Routes an incoming barrier along the same path as the messages before it. */
    public void barrier(Barrier barrier, ActorAddress to) {
        var cell = actors.find(to);
        var elsewhere = to instanceof ActorAddress.Named named
                ? actors.hosted(named.name()).forwarder(named.name())
                : null;
        var older = cell == null ? null : actors.olderMail(cell);
        if (older != null) {
            older.passOn(barrier);
        } else if (cell != null) {
            cell.deliverBehind(barrier);
        } else if (elsewhere != null) {
            elsewhere.passOn(barrier);
        } else {
            barrier.reach();
        }
    }

    /** Handles a blocked sender's query whether it may resume. */
    public void mayGoOn(PeerLink from, ActorAddress actor) {
        overflow.asked(from, actor);
    }

    private boolean deliver(InboundMessage mail, HostedActor cell) {
        return handOver(
                mail,
                cell,
                cell.actorType(),
                element -> cell.deliverOrWait(element, () -> overflow.hasRoom(mail.to())));
    }

    private boolean handOver(InboundMessage mail, Participant to, ActorType<?, ?> type, Predicate<Object> delivery) {
        var table = MessageTable.of(type);
        int number = table.numberOf(mail.message());
        if (number < 0) {
            refuse(
                    mail,
                    new UnknownTypeException(to.path() + " on " + self
                            + " does not know the message that was sent: that node runs another version of the"
                            + " application, which accepts " + table));
            return true;
        }
        try {
            int start = mail.payload().readerIndex();
            mail.from().types().requireReadable(table.message(number).type());
            var message = new Unpacker(mail.payload(), addresses).unpack(table.message(number));
            var content = observe(mail, to, message);
            var element = mail.isAsk() ? incomingAsk(mail, content, to, table.reply(number)) : content;
            if (!delivery.test(element)) {
                mail.payload().readerIndex(start); // it will be read again
                return false;
            }
        } catch (CodecException e) {
            refuse(
                    mail,
                    new ActorFailedException(
                            to.path() + " on " + self + " can't read the " + table.name(number) + " that was sent: "
                                    + e.getMessage(),
                            e));
        } catch (MailboxFullException e) {
            refuse(mail, e);
        }
        return true;
    }

    /** Returns the message, wrapped if a message listener is observing it. */
    private Object observe(InboundMessage mail, Participant to, Object message) {
        var watch = replies.local().listeners().messages();
        if (watch == null) {
            return message;
        }
        boolean isAsk = mail.isAsk() && DeliveryTail.read(mail.payload()) == null;
        var kind = isAsk ? MessageInfo.Kind.ASK : MessageInfo.Kind.MESSAGE;
        var observed = watch.arrived(kind, to, message, TypeExchange.texts(mail.payload()));
        return observed == null ? message : observed;
    }

    private PendingAsk incomingAsk(InboundMessage mail, Object message, Participant to, SentCodec reply) {
        var asker = new InboundAsk(replies, mail.from(), mail.askNumber(), reply, mail.deadline());
        var delivery = DeliveryTail.read(mail.payload());
        return delivery == null
                ? replies.local().arrivedAsk(message, to, asker)
                : replies.local().arrivedDelivery(message, to, asker, delivery);
    }

    private void refuse(InboundMessage mail, AskException why) {
        if (mail.isAsk()) {
            replies.refuse(mail.from(), mail.askNumber(), why);
        } else {
            replies.local()
                    .publish(new SystemEvent.DeadLetter(
                            mail.to().toString(), "a message from " + mail.from(), String.valueOf(why.getMessage())));
        }
    }
}
