package dev.casty.runtime.durable.parts;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.host.DeliveryPosition;

/**
 * Stores the calls whose results a durable actor has yet to handle, by delivery id. The {@link Outbox} transports a call;
 * this table keeps its deadline and its outcome. Confined to the actor's thread.
 */
public final class CallTable extends KeyedPart<CallTable.Call> {
    private static final int OWN_PARTS = 9;

    /**
     * A call.
     *
     * @param receiver the receiver's encoded address
     * @param timeoutMillis limits the wait if the wall clock is set back
     * @param isOrphan whether the incarnation that made the call has been deleted
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Call(
            long sequence,
            long number,
            byte[] receiver,
            StoredMessage message,
            long deadlineMillis,
            long timeoutMillis,
            boolean isOrphan,
            StoredReply reply) {
        public String id() {
            return DeliveryPosition.id(sequence, number);
        }

        private Call with(boolean orphan, StoredReply outcome) {
            return new Call(sequence, number, receiver, message, deadlineMillis, timeoutMillis, orphan, outcome);
        }
    }

    CallTable() {
        super(OWN_PARTS + StoredReply.SIZE);
    }

    /** Adds a call to the running handler's change. */
    public void add(Call call) {
        edit(call.id(), call);
    }

    /** Removes a call, atomically with the handler of its result. */
    public void remove(String id) {
        edit(id, null);
    }

    /** Records an outcome. It is written no later than the confirmation of the call's delivery. */
    public void resolve(Call call, StoredReply outcome) {
        note(call.id(), call.with(call.isOrphan(), outcome));
    }

    /** Ends a call with an unknown outcome, as part of the current change. */
    public void abandon(Call call) {
        add(call.with(call.isOrphan(), StoredReply.none("an operator has dropped the call")));
    }

    /** Keeps the results of all calls from reaching a later incarnation. */
    void orphanAll() {
        all().forEach(each -> edit(each.id(), each.with(true, each.reply())));
        accept(); // the tombstone is a snapshot
    }

    /** Applies the calls that another version of the state has made or completed. */
    void merge(CallTable base, CallTable theirs) {
        theirs.all().stream()
                .filter(each -> base.get(each.id()) == null && get(each.id()) == null)
                .forEach(this::add);
        base.all().stream().map(Call::id).filter(id -> theirs.get(id) == null).forEach(this::remove);
    }

    @Override
    void write(Call call, Packer out) {
        out.packLong(call.sequence());
        out.packLong(call.number());
        out.packBinary(call.receiver());
        out.packString(call.message().type());
        out.packString(call.message().signature());
        out.packBinary(call.message().bytes());
        out.packLong(call.deadlineMillis());
        out.packLong(call.timeoutMillis());
        out.packBoolean(call.isOrphan());
        call.reply().write(out);
    }

    @Override
    Call read(String key, Unpacker in) {
        return new Call(
                in.unpackLong(),
                in.unpackLong(),
                in.unpackBinary(),
                StoredMessage.read(in),
                in.unpackLong(),
                in.unpackLong(),
                in.unpackBoolean(),
                StoredReply.read(in));
    }

    /** Returns zero (immediately) unless empty, because only a running actor learns the outcomes. */
    @Override
    public long wakeMillis() {
        return isEmpty() ? WakeTime.NEVER : 0;
    }
}
