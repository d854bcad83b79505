package dev.casty.runtime.durable.parts;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.actor.delivery.DeliveryPosition;
import org.jspecify.annotations.Nullable;

/**
 * Stores the calls whose results a durable actor has yet to handle, by delivery id. The {@link Outbox} transports a
 * call; this table keeps its deadline and its outcome. A call whose receiver has promised to announce its deferred
 * reply needs no running actor. Confined to the actor's thread.
 */
public final class CallTable extends KeyedPart<CallTable.Call> {
    private static final int OWN_PARTS = 9;

    /** The reason of a pending reply that its receiver will announce. The format requires a number. */
    private static final String FIRM_PROMISE = "0";

    /** The number of calls that need a running actor: to send them, to poll for the reply, or to handle the result. */
    private int active;

    /** The number of those calls that are parked in the outbox, whose wake time covers them. */
    private int parked;

    private int promisedWithDeadline;
    private long waitingBytes;
    private int own;

    /** Zero (immediately) until the actor has resumed its calls, because the start hook may write an entry before. */
    private long checkMillis;

    /**
     * A call.
     *
     * @param receiver the receiver's encoded address
     * @param deadlineMillis {@link WakeTime#NEVER} for a call without a deadline
     * @param timeoutMillis the time from the call to its deadline, which limits the wait if the wall clock is set back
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

        public boolean hasDeadline() {
            return deadlineMillis != WakeTime.NEVER;
        }

        /** Whether the reply is pending, and the receiver has promised to announce it. */
        public boolean isPromised() {
            return reply.isPending() && !reply.reason().isEmpty();
        }

        /**
         * Whether the promise is known to hold. A stored promise that has a time as its reason may not, because its
         * receiver may have been stored without the caller's address since.
         */
        public boolean isFirmlyPromised() {
            return reply.isPending() && reply.reason().equals(FIRM_PROMISE);
        }

        private Call with(boolean orphan, StoredReply outcome) {
            return new Call(sequence, number, receiver, message, deadlineMillis, timeoutMillis, orphan, outcome);
        }

        private Call withDeadline(long millis) {
            return new Call(sequence, number, receiver, message, millis, timeoutMillis, isOrphan, reply);
        }
    }

    CallTable() {
        super(OWN_PARTS + StoredReply.SIZE, null);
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

    /** Records that the receiver has promised to announce its reply. */
    public void promise(Call call) {
        resolve(call, new StoredReply(StoredReply.State.PENDING, call.reply().value(), FIRM_PROMISE));
    }

    /** Moves a deadline after the wall clock has jumped. */
    public void moveDeadline(Call call, long deadlineMillis) {
        note(call.id(), call.withDeadline(deadlineMillis));
    }

    /** Returns the number of calls that the current incarnation has made. */
    public int countOwn() {
        return own;
    }

    /** Whether a call needs a running actor. */
    public boolean hasActiveCalls() {
        return active > parked;
    }

    /** Sets how many calls are parked in the outbox, and so need no running actor. */
    public void setParked(int calls) {
        parked = calls;
    }

    /** Returns the approximate size of the calls that wait for a promised reply, or for their result to be handled. */
    public long waitingBytes() {
        return waitingBytes;
    }

    /** Sets the {@link #wakeMillis}. It is written with the next entry, which needs an element to exist. */
    public void checkAt(long millis) {
        checkMillis = millis;
        note("", null);
    }

    /** Ends a call with an unknown outcome, as part of the current change. */
    public void abandon(Call call, String reason) {
        add(call.with(call.isOrphan(), StoredReply.none(reason)));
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
        for (var other : theirs.all()) {
            var ours = get(other.id());
            if (ours != null && ours.reply().isPending() && !other.reply().isPending()) {
                add(ours.with(ours.isOrphan(), other.reply())); // the receiver may have released it
            }
        }
        base.all().stream().map(Call::id).filter(id -> theirs.get(id) == null).forEach(this::remove);
    }

    @Override
    void replaced(@Nullable Call previous, @Nullable Call current) {
        count(previous, -1);
        count(current, 1);
    }

    private void count(@Nullable Call call, int sign) {
        if (call == null) {
            return;
        }
        own += call.isOrphan() ? 0 : sign;
        if (call.isPromised()) {
            promisedWithDeadline += call.hasDeadline() ? sign : 0;
        } else {
            active += sign;
        }
        if (call.isPromised() || !call.reply().isPending()) {
            int messageBytes = call.message().bytes().length + call.reply().bytes();
            waitingBytes += (long) sign * (ENTRY_BYTES + call.receiver().length + messageBytes);
        }
    }

    @Override
    void write(Call call, Packer out) {
        out.packLong(call.sequence());
        out.packLong(call.number());
        out.packBinary(call.receiver());
        call.message().write(out);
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

    /** Returns when the promised calls with a deadline next need the actor. {@link StateParts#wakeMillis} adds the active ones. */
    @Override
    public long wakeMillis() {
        return promisedWithDeadline == 0 ? WakeTime.NEVER : checkMillis;
    }
}
