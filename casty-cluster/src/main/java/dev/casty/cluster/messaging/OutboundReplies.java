package dev.casty.cluster.messaging;

import dev.casty.AskException;
import dev.casty.cluster.failure.AskFailures;
import dev.casty.cluster.failure.FailureTrailer;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.wire.Primitives;
import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.runtime.actor.host.AskFailure;
import dev.casty.runtime.actor.host.HostedSystem;
import dev.casty.spi.Addresses;
import org.jspecify.annotations.Nullable;

/** Serializes replies and failures and sends them to callers on other nodes. Thread-safe. */
public record OutboundReplies(
        Loop loop, Addresses addresses, MessageLimits limits, HostedSystem local, AskFailures failures) {

    /**
     * Sends the reply to a remote ask.
     *
     * @throws CodecException if the reply can't be serialized or is too large
     */
    void reply(PeerLink asker, long number, SentCodec codec, @Nullable Object reply) {
        asker.send(codec.type(), out -> {
            Primitives.writeVarint(out.writeByte(ItemKind.REPLY), number);
            var packer = new Packer(out, addresses);
            if (reply == null) {
                packer.packNil();
            } else {
                codec.write(packer, reply);
            }
            if (out.readableBytes() > limits.maxMessageBytes()) {
                throw new CodecException("it takes " + out.readableBytes()
                        + " bytes, but a message between nodes may have at most " + limits.maxMessageBytes());
            }
        });
    }

    /** Fails a remote ask. */
    void refuse(PeerLink asker, long number, AskException failure) {
        fail(ItemKind.FAILURE, asker, number, failure);
    }

    /** Tells the sender of a delivery that it was not handled, and what kind of failure that was. */
    void refuseDelivery(PeerLink asker, long number, AskFailure failure) {
        var portable = failures.toPortableWithRootCause(failure.toException());
        asker.send(out -> {
            Primitives.writeVarint(out.writeByte(ItemKind.FAILURE), number);
            failures.write(out, portable);
            FailureTrailer.write(out, failure);
        });
    }

    /**
     * Sends a reply, or an acknowledgement if it is null, through a remote {@code ReplyTo}. Returns false if the
     * asker's node is declared dead.
     */
    boolean replyTo(RemoteAsker asker, @Nullable Object reply) {
        var table = asker.table();
        if (reply == null) {
            return asker.link().send(out -> {
                Primitives.writeVarint(out.writeByte(ItemKind.TO_ASKER), asker.number());
                out.writeLong(0);
            });
        }
        int message = table.require(reply);
        return asker.link().send(table.message(message).type(), out -> {
            Primitives.writeVarint(out.writeByte(ItemKind.TO_ASKER), asker.number());
            out.writeLong(table.id(message));
            table.message(message).write(new Packer(out, addresses), reply);
        });
    }

    /** Sends a failure through a remote {@code ReplyTo}. Returns false if the asker's node is declared dead. */
    boolean failTo(RemoteAsker asker, AskException failure) {
        return fail(ItemKind.FAIL_ASKER, asker.link(), asker.number(), failure);
    }

    private boolean fail(int kind, PeerLink asker, long number, AskException failure) {
        var portable = failures.toPortable(failure);
        return asker.send(out -> {
            Primitives.writeVarint(out.writeByte(kind), number);
            failures.write(out, portable);
        });
    }
}
