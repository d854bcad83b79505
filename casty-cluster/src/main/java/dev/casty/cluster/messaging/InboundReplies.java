package dev.casty.cluster.messaging;

import static dev.casty.cluster.wire.Primitives.readLong;
import static dev.casty.cluster.wire.Primitives.readVarint;

import dev.casty.ActorFailedException;
import dev.casty.SystemEvent;
import dev.casty.cluster.failure.AskFailures;
import dev.casty.cluster.failure.FailureTrailer;
import dev.casty.cluster.link.PeerLink;
import dev.casty.codec.CodecException;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.host.HostedSystem;
import dev.casty.spi.Addresses;
import io.netty.buffer.ByteBuf;

/** Deserializes replies and failures from other nodes and completes the local asks. Event loop only. */
public record InboundReplies(
        PendingAsks pending,
        ExportTable exports,
        MessageTables tables,
        Addresses addresses,
        HostedSystem events,
        AskFailures failures) {
    public void reply(PeerLink from, ByteBuf payload) {
        long number = readVarint(payload);
        from.types().readSignature(payload);
        var waiting = pending.remove(number, from.peer());
        if (waiting == null) {
            return; // the ask has already completed, for example by timing out
        }
        var ask = waiting.ask();
        try {
            if (waiting.reply() instanceof SentCodec codec) {
                from.types().requireReadable(codec.type());
            }
            var reply = new Unpacker(payload, addresses).unpackNullable(waiting.reply());
            ask.answer(reply);
        } catch (RuntimeException e) {
            var text = ask.asked().path() + " answered, but the reply can't be deserialized: " + e.getMessage();
            ask.fail(() -> new ActorFailedException(text, e));
        }
    }

    public void failure(PeerLink from, ByteBuf payload) {
        long number = readVarint(payload);
        var waiting = pending.remove(number, from.peer());
        if (waiting == null) {
            return;
        }
        var ask = waiting.ask();
        if (ask.delivery() != null) {
            ask.fail(OutcomeCodec.decode(FailureTrailer.read(payload, failures::read)));
            return;
        }
        // Callers of an actor that is pinned to a node expect a RemoteFailure.
        boolean isPinned = ask.asked() instanceof PinnedActor actor && actor.isPinned();
        ask.fail(isPinned ? failures.readAsRemoteFailure(payload) : failures.read(payload));
    }

    /** Handles a reply sent through a {@code ReplyTo} that was passed to another node. */
    public void toAsker(PeerLink from, ByteBuf payload) {
        long number = readVarint(payload);
        long message = readLong(payload);
        from.types().readSignature(payload);
        var asker = exports.asker(number);
        if (asker == null) {
            events.publish(
                    new SystemEvent.DeadLetter("/asker", "a reply from another node", "the asker has stopped waiting"));
            return;
        }
        var table = tables.of(asker.protocol());
        int known = table.numberOf(message);
        try {
            if (message == 0) {
                asker.ask().acknowledge();
            } else if (known >= 0) {
                from.types().requireReadable(table.message(known).type());
                asker.ask().send(new Unpacker(payload, addresses).unpack(table.message(known)));
            } else {
                asker.ask().fail(new CodecException("the reply's class is unknown on this node; expected " + table));
            }
        } catch (CodecException e) {
            asker.ask().fail(e);
        }
    }

    /** Handles a failure sent through such a {@code ReplyTo}. */
    public void failAsker(ByteBuf payload) {
        long number = readVarint(payload);
        var failure = failures.read(payload);
        var asker = exports.asker(number);
        if (asker != null) {
            asker.ask().failWhenDurable(failure);
        }
    }
}
