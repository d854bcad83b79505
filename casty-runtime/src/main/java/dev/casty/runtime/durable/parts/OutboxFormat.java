package dev.casty.runtime.durable.parts;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.actor.delivery.QueueTicket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Encodes an {@link Outbox} as a list of elements, each an array that begins with a sequence's id. The length of the
 * array identifies the kind of element.
 */
public final class OutboxFormat {
    static final int CLOSED = 1;
    static final int CONFIRMED = 2;
    static final int OPENED = 3;
    static final int DEAD_LETTER = 4;
    static final int MESSAGE = 5;
    static final int RESENT = 6;
    static final int PARKED = 7;

    /** Told from a confirmation by its lack of a sequence. */
    private static final int RETRIES = 2;

    /** Begins an element that belongs to no sequence. A reader that doesn't know the element skips it. */
    private static final long NO_SEQUENCE = 0;

    /** In a resent delivery, stands for the sequence's next number. */
    static final int NEXT_NUMBER = 0;

    private OutboxFormat() {}

    static void begin(int kind, long sequence, Packer out) {
        out.packArrayHeader(kind);
        out.packLong(sequence);
    }

    /** Writes the element that resends a dead letter. It is the same for every replica, however stale. */
    public static void writeResend(OutboxEntry deadLetter, Packer out) {
        new OutboxEntry(deadLetter.sequence(), NEXT_NUMBER, deadLetter.firstNumber(), deadLetter.message()).write(out);
    }

    /** Writes the element that drops a dead letter. */
    public static void writeDrop(OutboxEntry deadLetter, Packer out) {
        writeDeadLetter(deadLetter, "", false, out);
    }

    static void writeOpened(DeliverySequence sequence, Packer out) {
        var storedSpec = sequence.storedSpec();
        begin(OPENED, sequence.id(), out);
        out.packBinary(sequence.receiver());
        out.packBinary(storedSpec == null ? new byte[0] : storedSpec);
    }

    static void writeConfirmed(DeliverySequence sequence, long upTo, Packer out) {
        begin(CONFIRMED, sequence.id(), out);
        out.packLong(upTo);
    }

    static void writeDeadLetter(OutboxEntry entry, String reason, Packer out) {
        writeDeadLetter(entry, reason, true, out);
    }

    private static void writeDeadLetter(OutboxEntry entry, String reason, boolean isKept, Packer out) {
        begin(DEAD_LETTER, entry.sequence().id(), out);
        out.packLong(entry.number());
        out.packString(reason);
        out.packBoolean(isKept);
    }

    static void writeParked(OutboxEntry entry, QueueTicket ticket, Packer out) {
        begin(PARKED, NO_SEQUENCE, out);
        out.packLong(entry.sequence().id());
        out.packLong(entry.number());
        out.packLong(ticket.issuer());
        out.packLong(ticket.sinceMillis());
        out.packLong(ticket.turnMillis());
        out.packLong(ticket.wakeMillis());
    }

    /** Reads the rest of an element after its first value. The delivery may have been confirmed since. */
    static void readParked(Unpacker in, Map<Long, DeliverySequence> sequences) {
        var sequence = sequences.get(in.unpackLong());
        long number = in.unpackLong();
        var ticket = new QueueTicket(in.unpackLong(), in.unpackLong(), in.unpackLong(), in.unpackLong());
        if (sequence != null) {
            sequence.findPending(number).ifPresent(each -> each.ticket = ticket);
        }
    }

    /** Writes the element that replaces all stored retries. */
    static void writeRetries(List<StoredRetry> retries, Packer out) {
        begin(RETRIES, NO_SEQUENCE, out);
        out.packArrayHeader(retries.size());
        retries.forEach(each -> each.write(out));
    }

    static boolean isRetries(int kind, long sequence) {
        return kind == RETRIES && sequence == NO_SEQUENCE;
    }

    /** Reads the rest of an element after its first value. */
    static List<StoredRetry> readRetries(Unpacker in) {
        var retries = new ArrayList<StoredRetry>();
        for (int left = in.unpackArrayHeader(); left > 0; left--) {
            retries.add(StoredRetry.read(in));
        }
        return retries;
    }

    static void writeClosed(DeliverySequence sequence, Packer out) {
        begin(CLOSED, sequence.id(), out);
    }

    /** Adds the elements from which a sequence can be rebuilt. */
    static void addElements(DeliverySequence sequence, List<Consumer<Packer>> elements) {
        elements.add(out -> writeOpened(sequence, out));
        for (var each : sequence.deadLetters) {
            elements.add(each.entry()::write);
            elements.add(out -> writeDeadLetter(each.entry(), each.note(), out));
        }
        var carrier = sequence.lastConfirmed;
        if (carrier != null && sequence.isDone()) {
            elements.add(carrier::write);
        }
        long settled = sequence.settledUpTo();
        elements.add(out -> writeConfirmed(sequence, settled, out));
        sequence.pending.forEach(each -> elements.add(each::write));
        var first = sequence.pending.peekFirst();
        if (first != null && first.ticket.isIssued()) {
            var ticket = first.ticket;
            elements.add(out -> writeParked(first, ticket, out));
        }
        var last = sequence.pending.peekLast();
        if (last != null && last.number() < sequence.lastNumber) {
            // The last delivery was dropped. The receiver may have seen its number, so a resend must not get it.
            var dropped = new OutboxEntry(sequence, sequence.lastNumber, sequence.lastNumber, last.message());
            elements.add(dropped::write);
            elements.add(out -> writeDeadLetter(dropped, "", out));
            elements.add(out -> writeDrop(dropped, out));
        }
    }
}
