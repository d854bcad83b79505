package dev.casty.journal.tool;

import dev.casty.journal.Entry;
import dev.casty.journal.tool.JournalChange.Edit;
import dev.casty.runtime.insight.StoredDeliveries;
import java.io.IOException;
import java.io.PrintStream;

/**
 * Resends or drops a dead letter. A resent message is delivered when its sender's system next runs.
 *
 * @param path the path of the sender
 * @param confirmed whether the user has confirmed a drop
 */
record DeadLetterCommand(Place place, String path, String id, Action action, boolean confirmed) implements Command {
    enum Action {
        RESEND("nothing was resent"),
        DROP("nothing was dropped");

        private final String otherwise;

        Action(String otherwise) {
            this.otherwise = otherwise;
        }
    }

    @Override
    public int run(PrintStream out) throws IOException {
        return new JournalChange(place, action.otherwise, action.otherwise + ".").run(place.inspect(), this::plan, out);
    }

    private Edit plan(Contents contents) throws IOException {
        var actor = new StoredActors(contents, place).get(path);
        var message = action == Action.DROP
                ? "dropped " + id + " of " + Text.printable(path)
                : Text.printable(path) + " sends " + id + " once more when its system runs again";
        return new Edit(actor, new Entry(Entry.Kind.CHANGE, payload(contents, actor)), message);
    }

    private byte[] payload(Contents contents, StoredActor actor) throws IOException {
        var state = new ActorState();
        var read = StateReading.of(contents, actor, state);
        if (!read.isWhole()) {
            throw new UsageException(
                    action.otherwise + ": the state of " + Text.printable(path) + " can't be read: " + read.reason());
        }
        var deliveries = state.deliveries();
        var letter = letter(deliveries);
        if (action == Action.RESEND) {
            return deliveries.sendAgain(id);
        } else if (!confirmed) {
            throw new UsageException(
                    action.otherwise + ": this would permanently drop the " + Text.printable(letter.type()) + " for "
                            + Text.printable(letter.receiver()) + ". Check it with `show`, then add --yes");
        }
        return deliveries.drop(id);
    }

    private StoredDeliveries.Letter letter(StoredDeliveries deliveries) {
        var refused = deliveries.refused();
        return refused.stream()
                .filter(each -> each.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new UsageException(action.otherwise + ": " + Text.printable(path)
                        + " has no dead letter with the id " + Text.printable(id)
                        + Nearest.hint(
                                id,
                                refused.stream()
                                        .map(StoredDeliveries.Letter::id)
                                        .toList())
                        + "; `casty-journal dead-letters " + place + "` lists them"));
    }
}
