package dev.casty.runtime.durable.inspection;

import dev.casty.codec.Packer;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.parts.DeliverySequence;
import dev.casty.runtime.durable.parts.OutboxEntry;
import dev.casty.runtime.durable.parts.OutboxFormat;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.function.BiConsumer;

/**
 * Builds the entries with which a tool resends or drops a dead letter of a stopped system. An entry is the same for every
 * replica, and wakes the actor immediately. The actor then stores its next wake time itself.
 */
public final class DeadLetterEdit {
    private DeadLetterEdit() {}

    public static byte[] resend(StoredParts parts, String id) {
        return entry(parts, id, OutboxFormat::writeResend);
    }

    public static byte[] drop(StoredParts parts, String id) {
        return entry(parts, id, OutboxFormat::writeDrop);
    }

    private static byte[] entry(StoredParts parts, String id, BiConsumer<OutboxEntry, Packer> element) {
        var deadLetter = parts.sequences()
                .flatMap(each -> each.deadLetters().stream())
                .map(DeliverySequence.DeadLetter::entry)
                .filter(each -> each.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no dead letter with the id " + id));
        var out = new Packer(Unpooled.buffer());
        out.packMapHeader(1);
        out.packString(EntryWriter.OUTBOX);
        out.packArrayHeader(1);
        element.accept(deadLetter, out);
        return WakeTime.put(0, ByteBufUtil.getBytes(out.buffer()));
    }
}
