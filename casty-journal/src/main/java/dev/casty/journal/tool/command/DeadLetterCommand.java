package dev.casty.journal.tool.command;

import dev.casty.journal.Entry;
import dev.casty.journal.tool.command.JournalEditor.Edit;
import dev.casty.journal.tool.console.Suggestions;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.console.UsageException;
import dev.casty.journal.tool.location.JournalView;
import dev.casty.journal.tool.state.ReplayResult;
import dev.casty.journal.tool.state.StoredActor;
import dev.casty.journal.tool.state.StoredActors;
import dev.casty.runtime.durable.inspection.DeadLetterEdit;
import dev.casty.runtime.durable.inspection.StoredParts.Delivery;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;

/**
 * Resends or drops a dead letter. A resent message is delivered when its sender's system next runs.
 *
 * @param path the path of the sender
 * @param confirmed whether the user has confirmed a drop
 */
public record DeadLetterCommand(EditTarget target, String path, String id, Action action, boolean confirmed)
        implements Command {
    public enum Action {
        RESEND("nothing was resent"),
        DROP("nothing was dropped");

        private final String failurePrefix;

        Action(String failurePrefix) {
            this.failurePrefix = failurePrefix;
        }
    }

    @Override
    public int run(PrintStream out) throws IOException {
        return new JournalEditor(target, action.failurePrefix, action.failurePrefix + ".")
                .run(target.first().inspect(), this::plan, out);
    }

    private Edit plan(JournalView view) throws IOException {
        var actor = new StoredActors(view, target.first()).get(path);
        var message = action == Action.DROP
                ? "dropped " + id + " of " + Text.printable(path)
                : Text.printable(path) + " sends " + id + " once more when its system runs again";
        return new Edit(actor, new Entry(Entry.Kind.CHANGE, payload(view, actor)), true, message);
    }

    private byte[] payload(JournalView view, StoredActor actor) throws IOException {
        var result = ReplayResult.replay(view, actor);
        var state = result.state();
        if (!result.isComplete()) {
            throw new UsageException(action.failurePrefix + ": the state of " + Text.printable(path)
                    + " can't be read: " + result.reason());
        }
        var letter = letter(state.parts().deadLetters());
        if (action == Action.RESEND) {
            return DeadLetterEdit.resend(state.parts(), id);
        } else if (!confirmed) {
            throw new UsageException(action.failurePrefix + ": this would permanently drop the "
                    + Text.printable(letter.message().type()) + " for " + Text.printable(letter.receiver())
                    + ". Check it with `show`, then add --yes");
        }
        return DeadLetterEdit.drop(state.parts(), id);
    }

    private Delivery letter(List<Delivery> refused) {
        var ids = refused.stream().map(each -> each.message().id()).toList();
        if (!ids.contains(id)) {
            throw new UsageException(action.failurePrefix + ": " + Text.printable(path)
                    + " has no dead letter with the id " + Text.printable(id) + Suggestions.hint(id, ids)
                    + "; `casty-journal dead-letters " + target.first() + "` lists them");
        }
        return refused.get(ids.indexOf(id));
    }
}
