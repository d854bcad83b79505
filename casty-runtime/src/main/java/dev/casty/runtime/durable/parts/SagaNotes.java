package dev.casty.runtime.durable.parts;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.parts.RequestTable.Request;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Stores a saga's obligations, as internal entries of the {@link RequestTable}. Changes are part of the
 * running handler's change unless noted. Confined to the actor's thread.
 */
public record SagaNotes(StateParts parts) {
    /** The name of a saga's own reminder, whose message only names a step. */
    public static final String REMINDER = "casty.saga";

    /** The name of the reminder that keeps the {@link #reports} visible. */
    public static final String REPORT_REMINDER = REMINDER + ".report";

    private static final String PREFIX = RequestTable.SKIPPED + "saga";
    private static final String LEDGER = PREFIX;
    private static final String REFUSAL = PREFIX + ":refusal";
    private static final String OUTSIDE_CALL = PREFIX + ":outside:";
    private static final String OUTSIDE_EFFECT = PREFIX + ":outside";
    private static final String UNREVERSED = PREFIX + ":unreversed";
    private static final String PLAIN_SEND = PREFIX + ":sent";
    private static final String EARLY_CHANGE = PREFIX + ":changed";
    private static final String GUESS = PREFIX + ":guess:";

    private static final String EXPIRED_RESULT = PREFIX + ":doubted:expired";
    private static final String RECEIVED = PREFIX + ":received:";
    private static final String HELD = PREFIX + ":held:";
    private static final String REFUSED_CALL = HELD + "call:";
    private static final String EARLY = HELD + "early:";
    private static final String RUN = RequestTable.SKIPPED + "run";
    private static final String REPORT = RequestTable.SKIPPED + "report:";

    /** A deletion shortens the life of an entry that never expires, but not of one that expires in a century. */
    private static final long RUN_MILLIS = TimeUnit.DAYS.toMillis(36_500);

    private static final long LATE_MESSAGE_MILLIS = TimeUnit.DAYS.toMillis(30);

    /** A fact that an attempt of a call has revealed. */
    public enum CallFact {
        /** An attempt has failed or was cut off, and the receiver is not durable. */
        EXTERNAL_ATTEMPT_UNFINISHED(":doubted:"),
        /** The same for a durable receiver. */
        ATTEMPT_UNFINISHED(":unfinished:"),
        /** An attempt has failed after an ask that may have reached another actor's service. */
        ASKED_OUTSIDE(":relayed:"),
        /** The receiver has made a {@code once} request that wasn't refused. */
        ASKED(":asked:");

        private final String prefix;

        CallFact(String name) {
            prefix = PREFIX + name;
        }
    }

    /** A call that an operator can have repeated, with its receiver's encoded address. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record RefusedCall(byte[] receiver, StoredMessage message) {}

    public byte @Nullable [] ledger() {
        var note = get(LEDGER);
        return note == null ? null : note.value().bytes();
    }

    public void setLedger(byte[] ledger) {
        if (!Arrays.equals(ledger, ledger())) {
            set(LEDGER, StoredReply.ofBytes(ledger));
        }
    }

    /** Sets the ledger so that the failure of the running handler, which must not have set it, doesn't undo that. */
    public void setLedgerDespiteFailure(byte[] ledger) {
        if (!Arrays.equals(ledger, ledger())) {
            parts.requests().note(LEDGER, Request.internal(LEDGER, WakeTime.NEVER, StoredReply.ofBytes(ledger)));
            parts.requests().writeSoon();
        }
    }

    /** Returns the number of the latest run under this key, or 0. It survives a deletion. */
    public int run() {
        var note = get(RUN);
        return note == null ? 0 : Integer.parseInt(note.reason());
    }

    public void setRun(int number, long nowMillis) {
        parts.requests()
                .edit(RUN, Request.internal(RUN, nowMillis + RUN_MILLIS, StoredReply.none(Integer.toString(number))));
    }

    /** Remembers that there has been a run, for as long as its messages may still be repeated. */
    public void rememberRun(long nowMillis) {
        parts.requests().edit(RUN, Request.internal(RUN, nowMillis + LATE_MESSAGE_MILLIS, StoredReply.none("1")));
    }

    /** Returns the refusal for which the saga is undone, or null. */
    public @Nullable StoredReply refusal() {
        return get(REFUSAL);
    }

    public void setRefusal(@Nullable StoredReply refusal) {
        set(REFUSAL, refusal);
    }

    /** Stores a hash of the message that has ended an {@code @Await} step, to recognize its repetition. */
    public void setReceived(String step, byte[] message) {
        set(RECEIVED + step, StoredReply.none(hashOf(message)));
    }

    public boolean isReceived(String step, byte[] message) {
        var note = get(RECEIVED + step);
        return note != null && note.reason().equals(hashOf(message));
    }

    private static String hashOf(byte[] message) {
        var hash = new CRC32C();
        hash.update(message);
        return Long.toHexString(hash.getValue());
    }

    /** Removes what the saga remembers of messages that it has finished with. */
    public void erase() {
        setRefusal(null);
        clear(RECEIVED);
    }

    // ---- calls

    /** Whether a call was made by another method than a step, an undo method, or one that got their results. */
    public boolean isOutsideCall(String id) {
        return get(OUTSIDE_CALL + id) != null;
    }

    /** A call is decisive if the {@code @Start} or an {@code @Await} method has made it, so that its failure counts. */
    public void addOutsideCall(String id, boolean isDecisive) {
        set(OUTSIDE_CALL + id, isDecisive ? StoredReply.refused("") : StoredReply.none(""));
    }

    public boolean hasDecisiveCalls() {
        return withPrefix(OUTSIDE_CALL).stream().anyMatch(each -> each.reply().state() == StoredReply.State.REFUSED);
    }

    /** Records that the saga may have changed an actor outside of its steps. */
    public void setOutsideEffect() {
        set(OUTSIDE_EFFECT, StoredReply.none(""));
    }

    public boolean hasOutsideEffect() {
        return get(OUTSIDE_EFFECT) != null;
    }

    /** Forgets a call, and returns whether it was decisive. */
    public boolean removeOutsideCall(String id) {
        var note = get(OUTSIDE_CALL + id);
        set(OUTSIDE_CALL + id, null);
        return note != null && note.state() == StoredReply.State.REFUSED;
    }

    /** Records a fact between two handlers. It is written no later than the call's outcome. */
    public void add(String call, CallFact fact) {
        if (!has(call, fact)) {
            var key = fact.prefix + call;
            parts.requests().note(key, Request.internal(key, WakeTime.NEVER, StoredReply.none("")));
        }
    }

    public boolean has(String call, CallFact fact) {
        return get(fact.prefix + call) != null;
    }

    /** Forgets what is known about a call whose result has been handled. */
    public void callEnded(String call) {
        for (var each : CallFact.values()) {
            set(each.prefix + call, null);
        }
        set(GUESS + call, null);
    }

    /** Records that a call or a delivery undoes work that may not have happened. */
    public void markAsGuess(String id) {
        set(GUESS + id, StoredReply.none(""));
    }

    public boolean isGuess(String id) {
        return get(GUESS + id) != null;
    }

    /** Sets whether the current step has asked for the result of a saga that no longer exists. */
    public void setExpiredResult(boolean hasAsked) {
        set(EXPIRED_RESULT, hasAsked ? StoredReply.none("") : null);
    }

    public boolean hasExpiredResult() {
        return get(EXPIRED_RESULT) != null;
    }

    public void addRefusedCall(CallTable.Call call) {
        var receiver = Base64.getEncoder().encodeToString(call.receiver());
        set(REFUSED_CALL + call.id(), new StoredReply(StoredReply.State.DONE, call.message(), receiver));
    }

    public List<RefusedCall> refusedCalls() {
        return withPrefix(REFUSED_CALL).stream()
                .map(Request::reply)
                .map(each -> new RefusedCall(Base64.getDecoder().decode(each.reason()), each.value()))
                .toList();
    }

    public void clearRefusedCalls() {
        clear(REFUSED_CALL);
    }

    // ---- doubts that don't stop the saga

    /** Returns the receivers that the start or an awaited message has called, once for each change that is yet to be reversed. */
    public List<String> unreversed() {
        var note = get(UNREVERSED);
        var receivers = new ArrayList<String>();
        var in = new Unpacker(
                Unpooled.wrappedBuffer(note == null ? new byte[0] : note.value().bytes()));
        while (in.hasRemaining()) {
            receivers.add(in.unpackString());
        }
        return receivers;
    }

    public boolean hasUnreversed() {
        return get(UNREVERSED) != null;
    }

    public void setUnreversed(List<String> receivers) {
        var out = new Packer(Unpooled.buffer());
        receivers.forEach(out::packString);
        set(UNREVERSED, receivers.isEmpty() ? null : StoredReply.ofBytes(ByteBufUtil.getBytes(out.buffer())));
    }

    /** Returns the last step that has sent a durable actor a message whose outcome the saga never learns, or null. */
    public @Nullable String stepWithPlainSend() {
        var note = get(PLAIN_SEND);
        return note == null ? null : note.reason();
    }

    public void setStepWithPlainSend(String step) {
        set(PLAIN_SEND, StoredReply.none(step));
    }

    /** Whether a method has changed another actor before its own commit, without an id. */
    public boolean hasEarlyChange() {
        return get(EARLY_CHANGE) != null;
    }

    /** Records such a change, even if the running handler fails. */
    public void setEarlyChange() {
        if (!hasEarlyChange()) {
            parts.requests().note(EARLY_CHANGE, Request.internal(EARLY_CHANGE, WakeTime.NEVER, StoredReply.none("")));
            parts.requests().writeSoon();
        }
    }

    /** Returns the ids of the dead letters that an operator has to check. */
    public List<String> reports() {
        return withPrefix(REPORT).stream()
                .map(each -> each.key().substring(REPORT.length()))
                .toList();
    }

    /** A report outlives the saga's deletion, like its dead letter. */
    public void addReport(String deadLetter, long nowMillis) {
        var key = REPORT + deadLetter;
        parts.requests().edit(key, Request.internal(key, nowMillis + RUN_MILLIS, StoredReply.none("")));
    }

    public void removeReport(String deadLetter) {
        set(REPORT + deadLetter, null);
    }

    // ---- erasure and deletion

    /** Lets an erasure follow a message that the saga's field holds for a later step, until that is null. */
    public void setEarly(String step, byte @Nullable [] message) {
        set(EARLY + step, message == null ? null : StoredReply.ofBytes(message));
    }

    /** Returns the messages that an erasure has to keep for now. */
    List<StoredMessage> heldMessages() {
        return withPrefix(HELD).stream().map(each -> each.reply().value()).toList();
    }

    /** Removes what only a running saga needs. */
    public void ended() {
        set(LEDGER, null);
        clear(HELD);
    }

    /** Removes everything but the number of the run and the reports. */
    public void clear() {
        clear(PREFIX);
    }

    private void clear(String prefix) {
        withPrefix(prefix).forEach(each -> set(each.key(), null));
    }

    private List<Request> withPrefix(String prefix) {
        return parts.hasRequests()
                ? parts.requests()
                        .withoutAnsweredIds()
                        .filter(each -> each.key().startsWith(prefix))
                        .toList()
                : List.of();
    }

    private @Nullable StoredReply get(String key) {
        var entry = parts.hasRequests() ? parts.requests().get(key) : null;
        return entry == null ? null : entry.reply();
    }

    private void set(String key, @Nullable StoredReply value) {
        if (value != null || get(key) != null) {
            parts.requests().edit(key, value == null ? null : Request.internal(key, WakeTime.NEVER, value));
        }
    }
}
