package dev.casty.runtime.durable.parts;

import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.parts.RequestTable.Request;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stores the requests that the attempts of one repeatable turn or one saga step have made, as numbered entries of the
 * {@link RequestTable} that older versions keep but ignore. Confined to the actor's thread.
 *
 * @param scope identifies the turn or the step
 */
public record AskNotes(StateParts parts, String scope) {
    private static final String PREFIX = RequestTable.SKIPPED + "asked:";

    /**
     * A request to another actor.
     *
     * @param receiver its path
     * @param id empty unless it is a {@code once(id)} request
     * @param millis when it was first made, or {@link #NO_EFFECT}
     */
    public record Note(String receiver, String id, long millis) {
        public static final long NO_EFFECT = -1;

        public boolean mayHaveEffect() {
            return millis != NO_EFFECT;
        }
    }

    /** Returns a modifiable copy of the notes, oldest first. */
    public List<Note> all() {
        var notes = new ArrayList<Note>();
        for (var entry = get(0); entry != null; entry = get(notes.size())) {
            notes.add(new Note(entry.message().type(), entry.reply().reason(), entry.number()));
        }
        return notes;
    }

    /** Sets a note so that no rollback undoes that. */
    public void setDespiteFailure(int index, Note note, long expiryMillis) {
        parts.requests().note(key(index), entry(index, note, expiryMillis));
    }

    /** Adds notes to the running handler's change. */
    public void addAll(List<Note> notes) {
        int index = all().size();
        for (var each : notes) {
            parts.requests().edit(key(index), entry(index, each, WakeTime.NEVER));
            index++;
        }
    }

    /** Removes the notes, as part of the running handler's change. */
    public void clear() {
        for (int index = 0; get(index) != null; index++) {
            parts.requests().edit(key(index), null);
        }
    }

    private Request entry(int index, Note note, long expiryMillis) {
        return new Request(
                key(index), note.millis, 0, expiryMillis, Fingerprint.ofType(note.receiver), StoredReply.none(note.id));
    }

    private @Nullable Request get(int index) {
        return parts.hasRequests() ? parts.requests().get(key(index)) : null;
    }

    private String key(int index) {
        return PREFIX + index + ":" + scope;
    }
}
