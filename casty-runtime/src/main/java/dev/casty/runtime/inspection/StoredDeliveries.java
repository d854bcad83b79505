package dev.casty.runtime.inspection;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.codec.ValueType;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.parts.DeliverySequence;
import dev.casty.runtime.durable.parts.Outbox;
import dev.casty.runtime.durable.parts.OutboxEntry;
import dev.casty.runtime.durable.parts.OutboxFormat;
import dev.casty.runtime.durable.parts.StateParts;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Reads an actor's pending deliveries and dead letters from its journal entries, for tools and inspectors. */
public final class StoredDeliveries {
    /** The key of the outbox in an entry. */
    public static final String KEY = "@deliveries";

    private final Outbox deliveries;

    private StoredDeliveries(Outbox deliveries) {
        this.deliveries = deliveries;
    }

    /**
     * A stored message.
     *
     * @param id the id that the receiver gets from {@link dev.casty.ActorContext#deliveryId}
     * @param receiver the path of the receiver
     * @param type the name of the message's class
     * @param message the serialized message
     * @param reason why the receiver could not handle it; empty if it is still pending
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Message(String id, String receiver, String type, byte[] message, String reason) {}

    /**
     * Parses the value that {@link StoredState} has under {@link #KEY}.
     *
     * @throws dev.casty.codec.CodecException if it is malformed
     */
    public static StoredDeliveries read(byte[] elements) {
        return new StoredDeliveries(Outbox.read(elements));
    }

    /** Returns the deliveries and replies that an actor has stashed, oldest first. Their receiver is empty. */
    public static List<Message> stashed(StoredState state) {
        var elements = state.fields().get(ReservedFields.INBOX);
        return elements == null
                ? List.of()
                : StateParts.read(ReservedFields.INBOX, elements).stash().items().stream()
                        .map(each -> new Message(
                                each.id(),
                                "",
                                each.message().type(),
                                each.message().bytes(),
                                ""))
                        .toList();
    }

    /** Returns the pending deliveries, the oldest for each receiver first. */
    public List<Message> pending() {
        return deliveries.sequences().stream()
                .flatMap(each -> each.pending().stream())
                .map(each -> message(each, ""))
                .toList();
    }

    /** Returns the dead letters. */
    public List<Message> deadLetters() {
        return outboxDeadLetters()
                .map(each -> message(each.entry(), each.reason()))
                .toList();
    }

    private Stream<DeliverySequence.DeadLetter> outboxDeadLetters() {
        return deliveries.sequences().stream().flatMap(each -> each.deadLetters().stream());
    }

    private static Message message(OutboxEntry entry, String reason) {
        var message = entry.message();
        return new Message(entry.id(), path(entry.sequence().receiver()), message.type(), message.bytes(), reason);
    }

    /**
     * Extracts the path from a serialized address: a plain string, or the only part of a cluster's that has a slash.
     */
    public static String path(byte[] address) {
        var in = new Unpacker(Unpooled.wrappedBuffer(address));
        in.unpackArrayHeader();
        in.skip(); // the class
        if (in.nextType() == ValueType.STRING) {
            return in.unpackString();
        }
        for (int parts = in.unpackArrayHeader(); parts > 0; parts--) {
            if (in.nextType() != ValueType.STRING) {
                in.skip();
                continue;
            }
            var text = in.unpackString();
            if (text.indexOf('/') >= 0) {
                return text;
            }
        }
        return "?";
    }

    /** Returns the wake time that the deliveries require: 0 for immediately, or {@link WakeTime#NEVER}. */
    public long wakeMillis() {
        return deliveries.wakeMillis();
    }

    /** Returns the payload of an entry that resends a dead letter. It is the same for every replica. */
    public byte[] resend(String id) {
        return entry(id, OutboxFormat::writeResend);
    }

    /** Returns the payload of an entry that drops a dead letter. */
    public byte[] drop(String id) {
        return entry(id, OutboxFormat::writeDrop);
    }

    /** Builds an entry that wakes the actor immediately. The actor then stores its next wake time itself. */
    private byte[] entry(String id, BiConsumer<OutboxEntry, Packer> element) {
        var deadLetter = outboxDeadLetters()
                .map(DeliverySequence.DeadLetter::entry)
                .filter(each -> each.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no dead letter with the id " + id));
        var out = new Packer(Unpooled.buffer());
        out.packMapHeader(1);
        out.packString(KEY);
        out.packArrayHeader(1);
        element.accept(deadLetter, out);
        return WakeTime.put(0, ByteBufUtil.getBytes(out.buffer()));
    }
}
