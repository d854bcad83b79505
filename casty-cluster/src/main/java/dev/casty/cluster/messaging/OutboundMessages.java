package dev.casty.cluster.messaging;

import dev.casty.cluster.NotSentException;
import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.DeliveryTrailer;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.wire.Primitives;
import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.runtime.actor.delivery.RequestTag;
import dev.casty.runtime.actor.host.PendingAsk;
import dev.casty.runtime.actor.origin.OriginMark;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.spi.Addresses;
import io.netty.buffer.ByteBuf;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Serializes messages and asks for remote actors and sends them, on the sender's thread. */
public record OutboundMessages(PendingAsks pending, Addresses addresses, MessageLimits limits, ReplyOrder order) {
    /**
     * Sends a message. Returns false if the node is declared dead.
     *
     * @throws CodecException if the message can't be serialized
     */
    public boolean tell(PeerLink link, Addressing addressing, ActorAddress to, MessageTable table, Object element) {
        var message = ObservedMessage.unwrap(element);
        int number = table.require(message);
        var headers = withMark(headersOf(element), ObservedMessage.markOf(element));
        return link.send(table.message(number).type(), headers, out -> {
            out.writeByte(addressing.tellKind);
            to.write(out);
            writeMessage(out, table, number, message, null);
        });
    }

    /** Sends an ask, or fails it if it can't be serialized. Returns false if the node is declared dead. */
    public boolean ask(PeerLink link, Addressing addressing, ActorAddress to, MessageTable table, PendingAsk ask) {
        int number = table.require(ask.message());
        long askNumber = pending.add(
                ask,
                link.peer(),
                to,
                ask.tag() == null ? table.reply(number) : TaggedAsks.withStatus(table.reply(number)));
        boolean sent = false;
        try {
            sent = link.send(table.message(number).type(), withMark(headersOf(ask), ask.origin()), out -> {
                Primitives.writeVarint(out.writeByte(addressing.askKind), askNumber);
                Primitives.writeVarint(out, millis(ask));
                to.write(out);
                writeMessage(out, table, number, ask.message(), ask.tag());
                DeliveryTrailer.write(out, ask.delivery());
            });
        } catch (CodecException e) {
            sent = true;
            var text = ask.asked().path() + " was not sent " + Descriptions.name(ask.message()) + ": " + e.getMessage();
            ask.fail(() -> new NotSentException(text, e));
        } finally {
            if (!sent || ask.isDone()) {
                pending.forget(askNumber);
            }
        }
        return sent;
    }

    private static Map<String, String> withMark(Map<String, String> headers, @Nullable OriginMark mark) {
        return mark == null ? headers : mark.addedTo(headers);
    }

    private static Map<String, String> headersOf(Object element) {
        var headers = ObservedMessage.headersOf(element);
        return ObservedMessage.isConverted(element) ? ObservedMessage.withConversion(headers) : headers;
    }

    private Map<String, String> headersOf(PendingAsk ask) {
        var own = ask.isConverted() ? ObservedMessage.withConversion(ask.headers()) : ask.headers();
        var caller = ask.caller();
        if (caller == null) {
            return DeliveryTrailer.headers(own, ask.delivery());
        }
        var headers = new LinkedHashMap<>(own);
        headers.putFirst(ReplyOrder.CALLER, order.nameOf(caller));
        return headers;
    }

    /** Returns the ask's remaining time, which lets the receiver skip asks that have timed out. */
    private static long millis(PendingAsk ask) {
        return Math.max(0, Math.min(Integer.MAX_VALUE, TimeUnit.NANOSECONDS.toMillis(ask.nanosLeft())));
    }

    private void writeMessage(ByteBuf out, MessageTable table, int number, Object message, @Nullable RequestTag tag) {
        int start = out.writerIndex();
        out.writeLong(tag == null ? table.id(number) : TaggedAsks.MESSAGE_ID);
        if (tag != null) {
            TaggedAsks.writeHeader(new Packer(out), table.id(number), tag);
        }
        table.message(number).write(new Packer(out, addresses).forPeer(), message);
        int size = out.writerIndex() - start;
        if (size > limits.maxMessageBytes()) {
            throw new CodecException(Descriptions.name(message) + " takes " + size
                    + " bytes, but a message between nodes may have at most " + limits.maxMessageBytes()
                    + ": split it, or raise maxMessageBytes on all nodes");
        }
    }
}
