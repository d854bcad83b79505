package dev.casty.runtime.durable;

import dev.casty.runtime.actor.ask.RetryingRequest;
import dev.casty.runtime.actor.event.Hazard;
import dev.casty.runtime.actor.send.ReadOnlyRule;
import dev.casty.runtime.actor.send.SendingActor;
import dev.casty.runtime.actor.turn.Ending;
import dev.casty.runtime.actor.turn.Input;
import dev.casty.runtime.actor.turn.RequestOutcome;
import dev.casty.runtime.actor.turn.Services;
import dev.casty.runtime.actor.turn.Way;
import dev.casty.runtime.durable.parts.AskNotes;
import dev.casty.runtime.durable.parts.AskNotes.Kind;
import dev.casty.runtime.durable.parts.AskNotes.Note;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * The {@code once} requests that one attempt of a repeatable turn makes before its commit. Each is stored before it is sent, because no
 * rollback undoes it: a retry has to know its age, and a saga whether there is anything to reverse. Confined to the actor's thread.
 */
public final class OnceAsks {
    private static final Hazard UNMATCHED =
            new Hazard("Make the same requests in every attempt, each with its own id, or use ctx.deliverTo(...) or"
                    + " ctx.call(...)");

    /** Takes the place of a receiver's path. */
    public static final String TRANSACTION = "a transaction";

    private final SendingActor actor;
    private final TurnHost host;
    private final Persistence persistence;
    private final AskNotes stored;
    private final List<Note> notes;

    /** This attempt's latest request for each note, by its position. */
    private final Map<Integer, Request> made = new HashMap<>();

    /** The kind of each of those notes before that request. */
    private final Map<Integer, Kind> before = new HashMap<>();

    /**
     * A request or a transaction.
     *
     * @param hasServices whether a failed attempt of its receiver may have reached the outside world
     */
    private record Request(String receiver, String id, Supplier<RequestOutcome> outcome, boolean hasServices) {}

    public OnceAsks(Turn turn, String scope) {
        actor = turn.actor();
        host = turn.host();
        persistence = turn.persistence();
        stored = new AskNotes(persistence.state().parts(), scope);
        notes = stored.all();
    }

    /** Whether any attempt of a message has made a request. */
    static boolean areStored(Persistence persistence, Input input) {
        var parts = persistence.state().partsIfAny();
        return parts != null && parts.hasRequests() && !new AskNotes(parts, scopeOf(input)).isEmpty();
    }

    /** Returns a name that all attempts of a message share. */
    public static String scopeOf(Input input) {
        return input.way() == Way.ONCE
                ? AskNotes.scopeOfRequest(input.requestId().orElse(""))
                : input.deliveryId().orElseGet(input::effectId);
    }

    /** Stores a request that is about to be sent. Returns how many milliseconds ago it may have taken effect, or 0. */
    public long add(RetryingRequest request) {
        var id = request.id() == null ? Note.NO_ID : stored.currentId(request.path(), request.id());
        if (request.id() != null) {
            request.renew(id);
        }
        return add(new Request(request.path(), id, request.outcome(), Services.areProvidedTo(request.receiver())));
    }

    /** Like {@link #add(RetryingRequest)}, for a transaction. */
    public long addTransaction(String id, Supplier<RequestOutcome> outcome) {
        return add(new Request(TRANSACTION, id, outcome, false));
    }

    private long add(Request request) {
        int index = indexOf(request);
        settle(index);
        var previous = made.put(index, request);
        if (previous != null && previous.outcome.get() == RequestOutcome.DONE && !request.id.equals(Note.NO_ID)) {
            report("has used one id for two requests to " + request.receiver + ", which handles only the first");
        }
        before.put(index, index < notes.size() ? notes.get(index).kind() : Kind.UNHANDLED);
        if (index < notes.size() && notes.get(index).mayHaveChanged()) {
            return Math.max(1, host.wallMillis() - notes.get(index).millis());
        }
        var note = new Note(request.receiver, request.id, host.wallMillis(), Kind.ASKED);
        if (index < notes.size()) {
            notes.set(index, note);
        } else {
            notes.add(note);
        }
        long expiry = expiryMillis();
        persistence.writeAhead(parts -> new AskNotes(parts, stored.scope()).setDespiteFailure(index, note, expiry));
        return 0;
    }

    private int indexOf(Request request) {
        int index = 0;
        while (index < notes.size()
                && !(notes.get(index).receiver().equals(request.receiver)
                        && notes.get(index).id().equals(request.id))) {
            index++;
        }
        return index;
    }

    /** The client of a {@code once} request may never repeat it, and must not do so after its retention. */
    private long expiryMillis() {
        return actor.input().way() == Way.ONCE ? host.wallMillis() + 2 * host.retentionMillis() : AskNotes.WITH_SCOPE;
    }

    /** Records the requests that have certainly had no effect, and reports those of earlier attempts that this one has left out. */
    public void attemptEnded(boolean hasSucceeded) {
        boolean hasNewRequest = before.values().stream().anyMatch(each -> each != Kind.ASKED);
        for (int index = 0; index < notes.size(); index++) {
            var note = notes.get(index);
            if (!made.containsKey(index) && note.kind() == Kind.ASKED && (hasSucceeded || hasNewRequest)) {
                report("has not repeated a once request that an earlier attempt made of " + note.receiver()
                        + ", and that no rollback has undone");
            }
            settle(index);
        }
    }

    /** Records the outcome of this attempt's request for a note, if it has made one. */
    private void settle(int index) {
        var request = made.get(index);
        var kind = request == null ? Kind.ASKED : kindAfter(request, Objects.requireNonNull(before.get(index)));
        if (kind != Kind.ASKED && kind != notes.get(index).kind()) {
            notes.set(index, notes.get(index).with(kind));
            stored.setDespiteFailure(index, notes.get(index), expiryMillis());
        }
    }

    /** A refusal holds for every attempt with the id, but doesn't reverse what an earlier one has asked of a service. */
    private static Kind kindAfter(Request request, Kind earlier) {
        var outcome = request.outcome.get();
        if (outcome.mayHaveChangedReceiver()) {
            return Kind.ASKED;
        } else if (outcome == RequestOutcome.REFUSED && earlier == Kind.ASKED && !request.id.equals(Note.NO_ID)) {
            return request.hasServices ? Kind.FAILED_OUTSIDE : Kind.REFUSED_LATE;
        } else if (outcome == RequestOutcome.UNHANDLED
                || earlier == Kind.ASKED
                || earlier == Kind.FAILED_OUTSIDE
                || earlier == Kind.REFUSED_LATE) {
            return earlier;
        }
        return switch (outcome) {
            case REFUSED -> Kind.REFUSED;
            case FAILED_OUTSIDE -> Kind.FAILED_OUTSIDE;
            default -> Kind.FAILED;
        };
    }

    /** Removes the notes of a message that won't be handled again, as part of its change. */
    void complete(Input input, Ending ending) {
        if (stored.hasAsked()) {
            input.madeRequest(() -> RequestOutcome.UNKNOWN); // perhaps only in an earlier attempt
        }
        boolean isRefused = ending instanceof Ending.Refused;
        if (isRefused) {
            notes.stream()
                    .filter(Note::mayHaveChanged)
                    .findFirst()
                    .ifPresent(each -> report(
                            "has refused its message, which doesn't undo its once request to " + each.receiver()));
        }
        if (isRefused
                ? input.way().isAnswered()
                : ending instanceof Ending.Returned && !(ending instanceof Ending.Stashed)) {
            stored.clear();
        }
    }

    private void report(String problem) {
        host.events()
                .hazards()
                .report(actor.actorType().actorClass(), UNMATCHED, () -> ReadOnlyRule.attemptOf(actor) + " " + problem);
    }
}
