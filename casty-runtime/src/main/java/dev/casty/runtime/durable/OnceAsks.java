package dev.casty.runtime.durable;

import dev.casty.runtime.actor.ask.RetryingRequest;
import dev.casty.runtime.actor.event.Hazard;
import dev.casty.runtime.actor.send.ReadOnlyRule;
import dev.casty.runtime.actor.turn.Ending;
import dev.casty.runtime.actor.turn.Input;
import dev.casty.runtime.actor.turn.Way;
import dev.casty.runtime.durable.parts.AskNotes;
import dev.casty.runtime.durable.parts.AskNotes.Note;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The {@code once} requests that one attempt of a repeatable turn makes before its commit. Each is stored before it is sent, because no
 * rollback undoes it: a retry has to know its age, and a saga whether there is anything to reverse. Confined to the actor's thread.
 */
public final class OnceAsks {
    private static final Hazard UNMATCHED =
            new Hazard("Make the same requests in every attempt, each with its own id, or use ctx.deliverTo(...) or"
                    + " ctx.call(...)");

    /** How long the notes wait for an effect that is failing, or is a dead letter. */
    private static final long EFFECT_MILLIS = TimeUnit.DAYS.toMillis(365);

    private final TurnHost actor;
    private final Persistence persistence;
    private final AskNotes stored;
    private final List<Note> notes;

    /** This attempt's latest request for each note, by its position. */
    private final Map<Integer, Request> made = new HashMap<>();

    /** The notes whose only request with a possible effect is that latest one. */
    private final Set<Integer> added = new HashSet<>();

    /** A request or a transaction, with tests of its outcome. */
    public record Request(String receiver, String id, BooleanSupplier hasHadNoEffect, BooleanSupplier hasSucceeded) {
        public static Request of(RetryingRequest request) {
            return new Request(
                    request.path(),
                    Objects.requireNonNullElse(request.id(), ""),
                    request.hasHadNoEffect(),
                    request::hasSucceeded);
        }
    }

    public OnceAsks(TurnHost actor, Persistence persistence, String scope) {
        this.actor = actor;
        this.persistence = persistence;
        stored = new AskNotes(persistence.state().parts(), scope);
        notes = stored.all();
    }

    /** Whether any attempt of a message has made a request. */
    static boolean areStored(Persistence persistence, Input input) {
        var parts = persistence.state().partsIfAny();
        return parts != null
                && parts.hasRequests()
                && !new AskNotes(parts, scopeOf(input)).all().isEmpty();
    }

    /** Returns a name that all attempts of a message share. */
    public static String scopeOf(Input input) {
        return input.way() == Way.ONCE
                ? "once " + input.requestId().orElse("")
                : input.deliveryId().orElseGet(input::effectId);
    }

    /** Stores a request that is about to be sent. Returns how many milliseconds ago it may have taken effect, or 0. */
    public long add(Request request) {
        int index = indexOf(request);
        var previous = made.put(index, request);
        if (previous != null && previous.hasSucceeded.getAsBoolean()) {
            report("has used one id for two requests to " + request.receiver + ", which handles only the first");
        }
        if (index < notes.size() && notes.get(index).mayHaveEffect()) {
            added.remove(index);
            return Math.max(1, actor.wallMillis() - notes.get(index).millis());
        }
        var note = new Note(request.receiver, request.id, actor.wallMillis());
        if (index < notes.size()) {
            notes.set(index, note);
        } else {
            notes.add(note);
        }
        added.add(index);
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
        return actor.wallMillis() + (actor.input().way() == Way.ONCE ? 2 * actor.retentionMillis() : EFFECT_MILLIS);
    }

    /** Records the requests that have certainly had no effect, and reports those of earlier attempts that this one has left out. */
    public void attemptEnded(boolean hasSucceeded) {
        for (int index = 0; index < notes.size(); index++) {
            var note = notes.get(index);
            var request = made.get(index);
            if (request == null && note.mayHaveEffect() && (hasSucceeded || !added.isEmpty())) {
                report("has not repeated a once request that an earlier attempt made of " + note.receiver()
                        + ", and that no rollback has undone");
            } else if (request != null && added.contains(index) && request.hasHadNoEffect.getAsBoolean()) {
                notes.set(index, new Note(note.receiver(), note.id(), Note.NO_EFFECT));
                stored.setDespiteFailure(index, notes.get(index), expiryMillis());
            }
        }
    }

    /** Removes the notes of a message that won't be handled again, as part of its change. */
    void complete(Input input, Ending ending) {
        boolean isRefused = ending instanceof Ending.Refused;
        if (isRefused) {
            notes.stream()
                    .filter(Note::mayHaveEffect)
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
        actor.events()
                .hazards()
                .report(actor.actorType().actorClass(), UNMATCHED, () -> ReadOnlyRule.attemptOf(actor) + " " + problem);
    }
}
