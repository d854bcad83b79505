package dev.casty.runtime.durable.parts;

import dev.casty.runtime.actor.delivery.DeliveryPosition;
import dev.casty.runtime.durable.parts.RequestTable.Request;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Stores the requests that the attempts of one repeatable turn or one saga step have made, as numbered internal entries
 * of the {@link RequestTable}. They live as long as their message or step may be attempted. Confined to the actor's
 * thread.
 *
 * @param scope identifies the turn or the step: by a delivery id, by the id of another effect, or by one of the factories
 */
public record AskNotes(StateParts parts, String scope) {
    /** The expiry time of a note that ends with its scope. A deletion would shorten {@code WakeTime.NEVER}. */
    public static final long WITH_SCOPE = Instant.parse("9999-01-01T00:00:00Z").toEpochMilli();

    private static final String PREFIX = RequestTable.SKIPPED + "asked:";
    private static final String FIRST = PREFIX + "0:";
    private static final String STEP = "step ";
    private static final String ONCE = "once ";
    private static final String RENEWED = ";retry=";

    /** The stored time of a note without an effect. */
    private static final long NO_EFFECT = -1;

    /**
     * A message to another actor.
     *
     * @param receiver its path
     * @param id the id of a {@code once(id)} request, {@link #NO_ID}, or an empty string for a call or a delivery
     * @param millis when it was first sent
     */
    public record Note(String receiver, String id, long millis, Kind kind) {
        /** Takes the place of the id if there is none to look up. */
        public static final String NO_ID = " ";

        /** The note for an ask that was answered. Its id is only a placeholder. */
        public static Note ofAnswer(String receiver) {
            return new Note(receiver, "(answered)", 0, Kind.ANSWERED);
        }

        public static Note ofCall(String receiver, Kind kind) {
            return new Note(receiver, "", 0, kind);
        }

        public boolean mayHaveChanged() {
            return kind.mayHaveChanged;
        }

        public Note with(Kind next) {
            return new Note(receiver, id, millis, next);
        }
    }

    /** The known outcome of a message. The ordinals are stored. */
    public enum Kind {
        /** A request that may have been handled. */
        ASKED(true),
        /** A request that has reached no handler. */
        UNHANDLED(false),
        /** A request whose handler was rolled back after a failure. */
        FAILED(false),
        /** The same if it may have used a service. A later refusal doesn't change that. */
        FAILED_OUTSIDE(false),
        REFUSED(false),
        /** A refused request of which an earlier attempt has no outcome. */
        REFUSED_LATE(false),
        /** A committed delivery. */
        DELIVERED(true),
        /** A call or a delivery that a failed attempt has made. */
        ROLLED_BACK(false),
        /** A call that has certainly had no effect. */
        CALL_NOT_DONE(false),
        /** A call with an unknown result, whose receiver stands for the outside world. */
        EXTERNAL_CALL_IN_DOUBT(false),
        /** The same if it is the only call of its step, or has led to a {@code once} ask. No message to a durable actor can be matched with it. */
        UNMATCHED_CALL(false),

        /** Says of the requests to an actor with a service that its handler has answered one. */
        ANSWERED(false);

        private final boolean mayHaveChanged;

        Kind(boolean mayHaveChanged) {
            this.mayHaveChanged = mayHaveChanged;
        }
    }

    public static AskNotes ofStep(StateParts parts, String step) {
        return new AskNotes(parts, STEP + step);
    }

    /** Returns the scope for the handler of a {@code once} request. */
    public static String scopeOfRequest(String id) {
        return ONCE + id;
    }

    /** Returns the notes of every scope that has some. */
    public static List<AskNotes> in(StateParts parts) {
        return parts.hasRequests()
                ? parts.requests().internalKeys(FIRST).stream()
                        .map(key -> new AskNotes(parts, key.substring(FIRST.length())))
                        .toList()
                : List.of();
    }

    public boolean isOfStep() {
        return scope.startsWith(STEP);
    }

    public boolean isEmpty() {
        return get(0) == null;
    }

    /** Returns a modifiable copy of the notes, oldest first. */
    public List<Note> all() {
        var notes = new ArrayList<Note>();
        for (var entry = get(0); entry != null; entry = get(notes.size())) {
            notes.add(new Note(entry.message().type(), entry.reply().reason(), entry.number(), kindOf(entry)));
        }
        return notes;
    }

    /** Whether an attempt has made a request that wasn't refused. */
    public boolean hasAsked() {
        return all().stream()
                .anyMatch(each ->
                        each.kind == Kind.ASKED || each.kind == Kind.FAILED || each.kind == Kind.FAILED_OUTSIDE);
    }

    /** Sets a note so that no rollback undoes that. */
    public void setDespiteFailure(int index, Note note, long expiryMillis) {
        parts.requests().note(key(index), entry(index, note, expiryMillis));
    }

    /** Adds a note to the running handler's change. */
    public void add(Note note) {
        int index = all().size();
        parts.requests().edit(key(index), entry(index, note, WITH_SCOPE));
    }

    /** Removes the notes, as part of the running handler's change. */
    public void clear() {
        for (int index = 0; get(index) != null; index++) {
            parts.requests().edit(key(index), null);
        }
    }

    // ---- an operator's retry

    /**
     * Gives the last request a new id if it was refused, because the receiver would only repeat that. An earlier refusal
     * keeps its id, since the handler has gone on, and may have done something else instead. So does a request that may have reached a service
     * before it was refused, because the id may be that service's idempotency key.
     *
     * @param retry identifies the retry; each renews a request at most once
     */
    public void renewRefusedRequest(String retry) {
        var notes = all();
        var last = notes.stream()
                .filter(each -> !each.id.isEmpty() && each.kind != Kind.ANSWERED)
                .reduce((first, second) -> second)
                .orElse(null);
        if (last != null
                && last.kind == Kind.REFUSED
                && !last.id.equals(Note.NO_ID)
                && !last.id.endsWith(RENEWED + retry)) {
            int end = last.id.lastIndexOf(RENEWED);
            var id = (end < 0 ? last.id : last.id.substring(0, end)) + RENEWED + retry;
            setDespiteFailure(notes.size(), new Note(last.receiver, id, 0, Kind.UNHANDLED), WITH_SCOPE);
            parts.requests().writeSoon();
        }
    }

    /** Like {@link #renewRefusedRequest(String)}, for a retry that is applied only once. */
    public void renewRefusedRequest() {
        renewRefusedRequest(Integer.toString(all().size()));
    }

    /** Returns the id with which to send a request: the handler's own, unless that has been renewed. */
    public String currentId(String receiver, String id) {
        return all().stream()
                .filter(each -> each.receiver.equals(receiver) && each.id.startsWith(id + RENEWED))
                .map(Note::id)
                .reduce(id, (earlier, later) -> later);
    }

    // ---- the end of a scope that no handler has completed

    /** Removes the notes of the deliveries that a sender has given up. Returns whether there were any. */
    static boolean sequenceClosed(StateParts parts, long sequence) {
        var closed = in(parts).stream()
                .filter(each -> DeliveryPosition.isIdIn(each.scope, sequence))
                .filter(each -> !parts.hasStash() || parts.stash().get(each.scope) == null)
                .toList();
        closed.forEach(AskNotes::clear);
        return !closed.isEmpty();
    }

    /** Removes the notes of the actor's own effects that have ended, and keeps the others from expiring. */
    public static boolean sweep(StateParts parts) {
        boolean hasChanged = false;
        for (var each : in(parts)) {
            if (!each.scope.startsWith(ONCE)) {
                hasChanged |= each.sweep();
            }
        }
        return hasChanged;
    }

    /** A stored note may have an expiry of its own, which is extended to that of its scope. */
    private boolean sweep() {
        if (!isOfStep() && !parts.mayAttempt(scope)) {
            clear();
            return true;
        }
        boolean hasChanged = false;
        var notes = all();
        for (int index = 0; index < notes.size(); index++) {
            if (Objects.requireNonNull(get(index)).expiresMillis() < WITH_SCOPE) {
                parts.requests().edit(key(index), entry(index, notes.get(index), WITH_SCOPE));
                hasChanged = true;
            }
        }
        return hasChanged;
    }

    // ---- the stored form

    @SuppressWarnings("EnumOrdinal") // part of the format
    private Request entry(int index, Note note, long expiryMillis) {
        long millis = note.mayHaveChanged() ? note.millis : NO_EFFECT;
        var receiver = new Fingerprint(note.receiver, note.kind.ordinal() + 1, 0);
        return new Request(key(index), millis, 0, expiryMillis, receiver, StoredReply.none(note.id));
    }

    /** A stored note may lack its kind. */
    @SuppressWarnings("EnumOrdinal") // part of the format
    private static Kind kindOf(Request entry) {
        int stored = entry.message().signature();
        boolean hasId = !entry.reply().reason().isEmpty();
        if (stored > 0 && stored <= Kind.values().length) {
            return Kind.values()[stored - 1];
        } else if (entry.number() == NO_EFFECT) {
            return hasId ? Kind.UNHANDLED : Kind.CALL_NOT_DONE;
        }
        return hasId ? Kind.ASKED : Kind.DELIVERED;
    }

    private @Nullable Request get(int index) {
        return parts.hasRequests() ? parts.requests().get(key(index)) : null;
    }

    private String key(int index) {
        return PREFIX + index + ":" + scope;
    }
}
