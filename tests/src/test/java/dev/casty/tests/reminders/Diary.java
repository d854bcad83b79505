package dev.casty.tests.reminders;

import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Sets reminders on request, and records a note when one fires. */
@Actor
@Durable
class Diary {
    sealed interface Command {}

    /** Sets a reminder. If the text starts with "fail", the handler then fails. */
    record Later(String name, Duration delay, String text) implements Command {}

    record Every(String name, Duration interval, String text) implements Command {}

    record Cancel(String name) implements Command {}

    /** The reminder's message. */
    record Note(String text) implements Command {}

    record Say(String text) implements Command {}

    record Read() implements Command {}

    record Forget() implements Command {}

    static final class Trouble extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** How many more times the handler fails for a note that starts with "hard". */
    static int failures;

    /** Every note that has fired, including those whose handler failed. */
    static final List<String> CAME = new ArrayList<>();

    private final String owner;
    List<String> notes = new ArrayList<>();

    Diary(String owner) {
        this.owner = owner;
    }

    @On
    void later(Later later, DiaryContext ctx) {
        notes.add("will " + later.text);
        ctx.remind(later.name, later.delay, new Note(later.text));
        failIf(later.text.startsWith("fail"));
    }

    @On
    void every(Every every, DiaryContext ctx) {
        ctx.remindEvery(every.name, every.interval, new Note(every.text));
    }

    @On
    boolean cancel(Cancel cancel, DiaryContext ctx) {
        return ctx.cancelReminder(cancel.name);
    }

    @On
    void note(Note note, DiaryContext ctx) {
        notes.add(owner + ": " + note.text);
        CAME.add(note.text);
        if (note.text.startsWith("chain")) {
            ctx.remind("chain", Duration.ofMinutes(1), new Note(note.text + "+"));
        }
        failIf(note.text.startsWith("hard") && failures-- > 0);
    }

    private static void failIf(boolean fails) {
        if (fails) {
            throw new Trouble();
        }
    }

    @On
    void say(Say say) {
        notes.add(say.text);
    }

    @On
    void read(Read read, ReplyTo<List<String>> asker) {
        asker.send(List.copyOf(notes));
    }

    @On
    void forget(Forget forget, DiaryContext ctx) {
        ctx.deleteState();
    }
}
