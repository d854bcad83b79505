package dev.casty.runtime.insight;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.codec.ValueType;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.Outbox;
import dev.casty.runtime.durable.OutboxEntry;
import dev.casty.runtime.durable.OutboxFormat;
import dev.casty.runtime.durable.Sequence;
import dev.casty.runtime.durable.StateParts;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** What an actor has yet to deliver to others, and what those could not handle, as its entries have it: for programs that look into journals. */
public final class StoredDeliveries {
    /** Under what entries have it. */
    public static final String KEY = "@deliveries";

    private final Outbox deliveries;

    private StoredDeliveries(Outbox deliveries) {
        this.deliveries = deliveries;
    }

    /**
     * A message.
     *
     * @param id as {@link dev.casty.ActorContext#deliveryId} gives it to the receiver
     * @param receiver the path of the receiver
     * @param type the name of the message's class
     * @param message as it was written
     * @param reason why the receiver could not handle it; empty if it waits
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Letter(String id, String receiver, String type, byte[] message, String reason) {}

    /**
     * What {@link StoredState} has under {@link #KEY}.
     *
     * @throws dev.casty.codec.CodecException if it is not what Casty writes
     */
    public static StoredDeliveries read(byte[] elements) {
        return new StoredDeliveries(Outbox.read(elements));
    }

    /** Returns the deliveries and replies that an actor has stashed, oldest first. Their receiver is empty. */
    public static List<Letter> stashed(StoredState state) {
        var elements = state.fields().get(Parts.INBOX);
        return elements == null
                ? List.of()
                : StateParts.read(Parts.INBOX, elements).inbox().items().stream()
                        .map(each -> new Letter(
                                each.id(),
                                "",
                                each.message().type(),
                                each.message().bytes(),
                                ""))
                        .toList();
    }

    /** Returns the pending deliveries, the oldest for each receiver first. */
    public List<Letter> waiting() {
        return deliveries.sequences().stream()
                .flatMap(each -> each.pending().stream())
                .map(each -> letter(each, ""))
                .toList();
    }

    /** Returns the dead letters. */
    public List<Letter> refused() {
        return deadLetters().map(each -> letter(each.entry(), each.reason())).toList();
    }

    private Stream<Sequence.DeadLetter> deadLetters() {
        return deliveries.sequences().stream().flatMap(each -> each.deadLetters().stream());
    }

    private static Letter letter(OutboxEntry entry, String reason) {
        var message = entry.message();
        return new Letter(entry.id(), path(entry.sequence().receiver()), message.type(), message.bytes(), reason);
    }

    /** Of an address, whoever has written it: its only text with a slash, or a name that all nodes of a cluster know. */
    private static String path(byte[] address) {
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

    /** When the actor has to be woken for them: at once, which is 0, or {@link WakeTime#NEVER}. */
    public long wakeMillis() {
        return deliveries.wakeMillis();
    }

    /** The payload of an entry that has a message sent once more that was put aside. It says the same for each copy of the state. */
    public byte[] sendAgain(String id) {
        return entry(id, OutboxFormat::writeResend);
    }

    /** The payload of an entry that drops such a message. */
    public byte[] drop(String id) {
        return entry(id, OutboxFormat::writeDrop);
    }

    /** The actor is woken at once, and then stores its next wake time itself. */
    private byte[] entry(String id, BiConsumer<OutboxEntry, Packer> element) {
        var deadLetter = deadLetters()
                .map(Sequence.DeadLetter::entry)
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
