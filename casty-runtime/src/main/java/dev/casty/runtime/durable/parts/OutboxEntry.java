package dev.casty.runtime.durable.parts;

import dev.casty.codec.Packer;
import dev.casty.runtime.actor.delivery.DeliveryPosition;
import dev.casty.runtime.actor.delivery.QueueTicket;
import io.netty.buffer.ByteBufUtil;
import org.jspecify.annotations.Nullable;

/** One delivery in an {@link Outbox}. Confined to the actor's thread. */
public final class OutboxEntry {
    private final DeliverySequence sequence;
    private final long number;
    private final long firstNumber;
    private final StoredMessage message;
    /** The encoded type and signature, shared by consecutive entries of one type; null until first written. */
    private byte @Nullable [] header;

    /** Built on first use, because only calls are looked up by their id. */
    private @Nullable String id;

    private boolean isRolledBack;
    private long addedMillis;

    QueueTicket ticket = QueueTicket.NONE;

    OutboxEntry(DeliverySequence sequence, long number, long firstNumber, StoredMessage message) {
        this.sequence = sequence;
        this.number = number;
        this.firstNumber = firstNumber;
        this.message = message;
    }

    public DeliverySequence sequence() {
        return sequence;
    }

    /** Returns the entry's position in its sequence. */
    public long number() {
        return number;
    }

    /** Returns the number in the delivery id, which a dead letter keeps when it is resent. */
    public long firstNumber() {
        return firstNumber;
    }

    /** Returns the delivery id. */
    public String id() {
        if (id == null) {
            id = DeliveryPosition.id(sequence.id(), firstNumber);
        }
        return id;
    }

    public StoredMessage message() {
        return message;
    }

    /** Returns the ticket with which the delivery was parked, until it has been presented. */
    public QueueTicket ticket() {
        return ticket;
    }

    /** Needs no journal entry, because an old ticket at most lets the delivery wait less. */
    public void discardTicket() {
        ticket = QueueTicket.NONE;
    }

    /** Returns the size of the encoded message in bytes. */
    public int size() {
        return message.bytes().length;
    }

    /** Whether this is a dead letter that an operator has resent. */
    public boolean isResent() {
        return firstNumber != number;
    }

    /** Whether the handler that added the entry has failed. */
    public boolean isRolledBack() {
        return isRolledBack;
    }

    /** Returns when the entry was added. That is not stored, so it is 0 after a recovery. */
    public long addedMillis() {
        return addedMillis;
    }

    public void addedAt(long millis) {
        addedMillis = millis;
    }

    void rollBack() {
        isRolledBack = true;
    }

    void shareHeader(@Nullable OutboxEntry previous) {
        if (previous != null
                && previous.message.type().equals(message.type())
                && previous.message.signature().equals(message.signature())) {
            header = previous.header;
        }
    }

    void write(Packer out) {
        OutboxFormat.begin(isResent() ? OutboxFormat.RESENT : OutboxFormat.MESSAGE, sequence.id(), out);
        out.packLong(number);
        writeHeader(out);
        out.packBinary(message.bytesWithTerms());
        if (isResent()) {
            out.packLong(firstNumber);
        }
    }

    private void writeHeader(Packer out) {
        var cached = header;
        if (cached != null) {
            out.buffer().writeBytes(cached);
            return;
        }
        int start = out.buffer().writerIndex();
        out.packString(message.type());
        out.packString(message.signature());
        header = ByteBufUtil.getBytes(out.buffer(), start, out.buffer().writerIndex() - start);
    }
}
