package dev.casty.journal.tool;

import dev.casty.codec.CodecException;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.Stored;
import dev.casty.runtime.journal.MovedState;
import dev.casty.runtime.journal.StateForm;
import dev.casty.runtime.journal.StateMoves;
import dev.casty.runtime.journal.StoredStates;
import java.io.PrintStream;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Streams the states of the source journals into a target, and then verifies the target against a checksum. It holds
 * only one state, or a few small ones, in memory at a time.
 */
final class Copying {
    private static final long SHOWN = 1_000_000;

    private final List<StateForm> forms;
    private final PrintStream out;
    private final Fingerprint read = new Fingerprint();
    private final CopyTally tally = new CopyTally();

    Copying(List<StateForm> forms, PrintStream out) {
        this.forms = forms;
        this.out = out;
    }

    CopyTally run(List<StoredStates> sources, StateMoves moves, Consumer<MovedState> target) {
        for (int place = 0; place < sources.size(); place++) {
            int journal = place;
            sources.get(place).forEach((key, stored) -> {
                var moved = move(moves, journal, key, stored);
                if (moved != null) {
                    target.accept(moved);
                    note(moved);
                }
            });
        }
        moves.finish(target);
        return tally;
    }

    private static @Nullable MovedState move(StateMoves moves, int journal, String key, Stored stored) {
        try {
            return moves.move(journal, key, stored);
        } catch (CodecException e) {
            throw new CodecException("the state of " + key + " can't be read: " + e.getMessage(), e);
        }
    }

    private void note(MovedState moved) {
        read.add(moved.key(), moved.entries());
        tally.add(moved.entries(), () -> own(moved.key(), moved.entries()));
        if (tally.actors() % SHOWN == 0) {
            out.println(Text.number(tally.actors()) + " actors so far");
        }
    }

    private StateForm form(String key) {
        return forms.stream().filter(each -> each.covers(key)).findFirst().orElse(PlainForm.INSTANCE);
    }

    private List<Entry> own(String key, List<Entry> entries) {
        return form(key).read(key, entries);
    }

    /** Reads back the whole target and compares it with what was copied. */
    void compare(CopyTarget target) {
        var written = new Fingerprint();
        try (var states = target.written()) {
            states.forEach((key, stored) -> {
                if (form(key).path(key) != null) {
                    written.add(key, stored.entries());
                }
            });
        }
        if (!written.isSameAs(read)) {
            throw new JournalException(
                    "the copy differs from its source. Retry; if it differs again, a disk or the memory is"
                            + " faulty, or Casty has a bug");
        }
    }
}
