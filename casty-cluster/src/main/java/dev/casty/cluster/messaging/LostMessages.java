package dev.casty.cluster.messaging;

import static dev.casty.cluster.wire.Primitives.readByte;
import static dev.casty.cluster.wire.Primitives.readLong;

import dev.casty.SystemEvent;
import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.actor.host.HostedSystem;
import dev.casty.spi.Addresses;
import io.netty.buffer.ByteBuf;
import java.util.Objects;

/**
 * Publishes dead letters for one-way messages that were in flight when their node was declared dead. Asks fail through
 * {@link PendingAsks} instead.
 */
public record LostMessages(MessageTables tables, Addresses addresses, HostedSystem events) {
    public void lost(PeerLink link, ByteBuf item) {
        int kind = readByte(item);
        if (kind == ItemKind.TELL || kind == ItemKind.KEYED_TELL) {
            var to = ActorAddress.read(item);
            var path = switch (to) {
                case ActorAddress.Named named -> ActorPaths.pathOf(named.name());
                case ActorAddress.Exported exported ->
                    Objects.requireNonNullElse(link.recentPaths().find(exported), "an actor") + " on "
                            + link.peer().address();
            };
            events.publishAs(
                    path,
                    new SystemEvent.DeadLetter(
                            to.toString(),
                            message(readLong(item), item),
                            "its node was declared dead; the message may or may not have arrived"));
        }
    }

    private Object message(long id, ByteBuf payload) {
        var codec = tables.codec(id);
        if (codec == null) {
            return "a message";
        }
        try {
            return new Unpacker(payload, addresses).unpack(codec);
        } catch (RuntimeException e) {
            return "a message that can't be deserialized: " + e.getMessage();
        }
    }
}
