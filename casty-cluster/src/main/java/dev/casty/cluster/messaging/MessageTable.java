package dev.casty.cluster.messaging;

import dev.casty.cluster.link.SentType;
import dev.casty.codec.CodecException;
import dev.casty.codec.Codecs;
import dev.casty.runtime.actor.delivery.CallSignal;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.transaction.HoldRequest;
import dev.casty.runtime.durable.transaction.LookupRequest;
import dev.casty.runtime.storage.StableHash;
import dev.casty.spi.MessageCodecs;
import dev.casty.spi.MessageSet;
import dev.casty.spi.Protocol;
import java.util.ArrayList;
import java.util.List;

/** Maps the message classes of a protocol to their codecs and wire ids, which are hashes of their stable names. */
public final class MessageTable {
    /** Every table has these messages of the runtime after the protocol's own. */
    private static final List<RuntimeMessage> RUNTIME = List.of(
            new RuntimeMessage(
                    CallSignal.class,
                    MessageCodecs.builder()
                            .message(CallSignal.NAME, CallSignal.CODEC, Codecs.BOOLEAN)
                            .build()),
            new RuntimeMessage(HoldRequest.class, HoldRequest.CODECS),
            new RuntimeMessage(LookupRequest.class, LookupRequest.CODECS));

    private record RuntimeMessage(Class<?> type, MessageCodecs codecs) {}

    private final MessageSet messages;
    private final MessageCodecs codecs;
    private final long[] ids;
    private final List<SentCodec> sent = new ArrayList<>();
    private final List<SentCodec> replies = new ArrayList<>();

    MessageTable(Protocol protocol, String owner) {
        messages = protocol.messages();
        codecs = protocol.codecs();
        ids = new long[messages.size() + RUNTIME.size()];
        for (int number = 0; number < messages.size(); number++) {
            var name = codecs.stableName(number);
            ids[number] = StableHash.of(name);
            sent.add(new SentCodec(new SentType(ids[number], codecs.signature(number)), codecs.message(number)));
            // Actors may answer one message with different types. The hashed string is part of the wire protocol.
            long reply = StableHash.of(owner + " answers " + name);
            replies.add(new SentCodec(new SentType(reply, codecs.replySignature(number)), codecs.reply(number)));
        }
        for (var each : RUNTIME) {
            var own = each.codecs();
            long id = StableHash.of(own.stableName(0));
            ids[sent.size()] = id;
            sent.add(new SentCodec(new SentType(id, own.signature(0)), own.message(0)));
            replies.add(new SentCodec(new SentType(~id, own.replySignature(0)), own.reply(0)));
        }
    }

    /** Returns the message's index in the protocol, or -1. */
    int numberOf(Object message) {
        int number = messages.indexOf(message.getClass());
        for (int i = 0; number < 0 && i < RUNTIME.size(); i++) {
            number = RUNTIME.get(i).type().isInstance(message) ? messages.size() + i : -1;
        }
        return number;
    }

    /** Returns the message's index in the protocol, or throws if it has none. */
    int require(Object message) {
        int number = numberOf(message);
        if (number < 0) {
            throw new CodecException(
                    "the recipient does not accept " + Descriptions.qualifiedName(message) + "; expected " + this);
        }
        return number;
    }

    /** Returns the index of the message with this id, or -1. */
    int numberOf(long id) {
        for (int number = 0; number < ids.length; number++) {
            if (ids[number] == id) {
                return number;
            }
        }
        return -1;
    }

    long id(int number) {
        return ids[number];
    }

    SentCodec message(int number) {
        return sent.get(number);
    }

    SentCodec reply(int number) {
        return replies.get(number);
    }

    String name(int number) {
        return number < messages.size()
                ? codecs.stableName(number)
                : RUNTIME.get(number - messages.size()).codecs().stableName(0);
    }

    @Override
    public String toString() {
        return messages.toString();
    }
}
