package dev.casty.cluster.messaging;

import dev.casty.AskException;
import dev.casty.SystemEvent;
import dev.casty.cluster.failure.AskFailures;
import dev.casty.cluster.failure.FailureTail;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.wire.Primitives;
import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.runtime.host.Failure;
import dev.casty.runtime.host.HostedSystem;
import dev.casty.spi.Addresses;
import org.jspecify.annotations.Nullable;

/** Writes replies for askers on other nodes, and why there is none. Any thread. */
public final class OutboundReplies {
    private final Loop loop;
    private final Addresses addresses;
    private final Limits limits;
    private final HostedSystem local;
    private final AskFailures failures;

    /**
     * Of one node.
     *
     * @param addresses how refs in replies are written
     * @param failures how failures are written
     */
    public OutboundReplies(Loop loop, Addresses addresses, Limits limits, HostedSystem local, AskFailures failures) {
        this.loop = loop;
        this.addresses = addresses;
        this.limits = limits;
        this.local = local;
        this.failures = failures;
    }

    Loop loop() {
        return loop;
    }

    HostedSystem local() {
        return local;
    }

    /**
     * Sends the reply to an ask that has come from there.
     *
     * @throws CodecException if it can't be written
     */
    void reply(PeerLink asker, long number, SentCodec codec, @Nullable Object reply) {
        asker.say(codec.type(), out -> {
            Primitives.writeNumber(out.writeByte(ItemKind.REPLY), number);
            var packer = new Packer(out, addresses);
            if (reply == null) {
                packer.packNil();
            } else {
                codec.write(packer, reply);
            }
            if (out.readableBytes() > limits.maxMessageBytes()) {
                throw new CodecException("it takes " + out.readableBytes()
                        + " bytes; a message between nodes has at most " + limits.maxMessageBytes());
            }
        });
    }

    /** Tells an asker that there is no reply. */
    void refuse(PeerLink asker, long number, AskException failure) {
        fail(ItemKind.FAILURE, asker, number, failure);
    }

    /** Tells the sender of a delivery that it was not handled, and what kind of failure that was. */
    void refuseDelivery(PeerLink asker, long number, Failure failure) {
        var seen = failures.asSeenAnywhere(failure.toException());
        asker.say(out -> {
            Primitives.writeNumber(out.writeByte(ItemKind.FAILURE), number);
            failures.write(out, seen);
            FailureTail.write(out, failure);
        });
    }

    /** Sends a reply, or with null an acknowledgement, to an asker whose {@code ReplyTo} has travelled here. False if its node is taken for gone. */
    boolean replyTo(RemoteAsker asker, @Nullable Object reply) {
        var table = asker.table();
        if (reply == null) {
            return asker.link().say(out -> {
                Primitives.writeNumber(out.writeByte(ItemKind.TO_ASKER), asker.number());
                out.writeLong(0);
            });
        }
        int message = table.require(reply);
        return asker.link().say(table.message(message).type(), out -> {
            Primitives.writeNumber(out.writeByte(ItemKind.TO_ASKER), asker.number());
            out.writeLong(table.id(message));
            table.message(message).write(new Packer(out, addresses), reply);
        });
    }

    /** Tells such an asker that there is no reply. False if its node is taken for gone. */
    boolean failTo(RemoteAsker asker, AskException failure) {
        return fail(ItemKind.FAIL_ASKER, asker.link(), asker.number(), failure);
    }

    private boolean fail(int kind, PeerLink asker, long number, AskException failure) {
        var seen = failures.asSeenAnywhere(failure);
        return asker.say(out -> {
            Primitives.writeNumber(out.writeByte(kind), number);
            failures.write(out, seen);
        });
    }

    void deadLetter(Object reply, String reason) {
        local.publish(new SystemEvent.DeadLetter("/asker", reply, reason));
    }
}
