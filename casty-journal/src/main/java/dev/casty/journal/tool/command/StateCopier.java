package dev.casty.journal.tool.command;

import dev.casty.codec.CodecException;
import dev.casty.journal.Stored;
import dev.casty.journal.WakeTime;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.location.CopyTarget;
import dev.casty.journal.tool.location.JournalLocation;
import dev.casty.journal.tool.state.ActorState;
import dev.casty.runtime.storage.journal.ConvertedState;
import dev.casty.runtime.storage.journal.StateConverter;
import dev.casty.runtime.storage.journal.StoredStates;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Streams the states of the source journals into a target, and then verifies the target against a checksum. It holds
 * only one state, or a few small ones, in memory at a time.
 */
final class StateCopier {

    private final JournalLocation location;

    private final StateChecksum checksum = new StateChecksum();
    private long actors;
    private long entries;
    private long bytes;
    private long reminders;
    private long deliveries;

    StateCopier(JournalLocation location) {
        this.location = location;
    }

    /** Converts every state and passes it to {@code target}. Returns a summary of the totals. */
    String run(List<StoredStates> sources, StateConverter converter, Consumer<ConvertedState> target) {
        try (var step = location.progress().begin("copying", "actors", 0)) {
            Consumer<ConvertedState> sink = state -> {
                target.accept(state);
                if (location.isActorKey(state.key())) {
                    record(state);
                    step.advance(1);
                }
            };
            for (int index = 0; index < sources.size(); index++) {
                int journal = index;
                sources.get(index).forEach((key, stored) -> {
                    var converted = convert(converter, journal, key, stored);
                    if (converted != null) {
                        sink.accept(converted);
                    }
                });
            }
            converter.finish(sink);
        }
        return Text.count(actors, "actor", "actors") + " with " + Text.count(reminders, "reminder", "reminders")
                + " and " + Text.count(deliveries, "pending delivery", "pending deliveries") + ", "
                + Text.count(entries, "entry", "entries") + ", " + Text.bytes(bytes);
    }

    private static @Nullable ConvertedState convert(StateConverter converter, int journal, String key, Stored stored) {
        try {
            return converter.convert(journal, key, stored);
        } catch (CodecException e) {
            throw new CodecException("the state of " + key + " can't be read: " + e.getMessage(), e);
        }
    }

    private void record(ConvertedState converted) {
        checksum.add(converted.key(), converted.entries());
        entries += converted.entries().size();
        bytes += converted.entries().stream()
                .mapToLong(each -> each.payload().length)
                .sum();
        // Only an actor with a wake time has pending work, so the others need not be parsed.
        if (WakeTime.isIn(converted.entries().getLast().payload())) {
            var form = location.formOf(converted.key());
            var state = ActorState.of(form.read(converted.key(), converted.entries()));
            reminders += state.reminderCount();
            deliveries += state.parts().deliveries().size();
        }
        actors++;
    }

    /** Reads back the whole target and compares it with what was copied. */
    void verify(CopyTarget target) {
        var written = new StateChecksum();
        try (var step = location.progress().begin("verifying", "actors", actors);
                var states = target.readBack()) {
            states.forEach((key, stored) -> {
                if (location.isActorKey(key)) {
                    written.add(key, stored.entries());
                    step.advance(1);
                }
            });
        }
        written.requireSameAs(checksum);
    }
}
