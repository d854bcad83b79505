package dev.casty.journal.tool;

import dev.casty.codec.CodecException;
import dev.casty.journal.JournalException;
import dev.casty.journal.Stored;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.journal.MovedState;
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

    private final Place location;
    private final PrintStream out;
    private final Fingerprint read = new Fingerprint();
    private long actors;
    private long entries;
    private long bytes;
    private long reminders;
    private long deliveries;

    Copying(Place location, PrintStream out) {
        this.location = location;
        this.out = out;
    }

    /** Converts every state and passes it to {@code target}. Returns a summary of the totals. */
    String run(List<StoredStates> sources, StateMoves moves, Consumer<MovedState> target) {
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
        return Text.count(actors, "actor", "actors") + " with " + Text.count(reminders, "reminder", "reminders")
                + " and " + Text.count(deliveries, "delivery", "deliveries") + " to come, "
                + Text.count(entries, "entry", "entries") + ", " + Text.bytes(bytes);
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
        entries += moved.entries().size();
        bytes += moved.entries().stream()
                .mapToLong(each -> each.payload().length)
                .sum();
        // Only an actor with a wake time has pending work, so the others need not be parsed.
        if (WakeTime.isIn(moved.entries().getLast().payload())) {
            var state = new ActorState();
            location.formOf(moved.key()).read(moved.key(), moved.entries()).forEach(each -> state.add(each.payload()));
            reminders += state.reminders();
            deliveries += state.deliveries().waiting().size();
        }
        if (++actors % SHOWN == 0) {
            out.println(Text.number(actors) + " actors so far");
        }
    }

    /** Reads back the whole target and compares it with what was copied. */
    void compare(CopyTarget target) {
        var written = new Fingerprint();
        try (var states = target.written()) {
            states.forEach((key, stored) -> {
                if (location.isActorKey(key)) {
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
