package dev.casty.journal.tool.command;

import dev.casty.codec.CodecException;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.location.JournalLocation;
import dev.casty.journal.tool.state.ActorState;
import dev.casty.journal.tool.state.ReplayResult;
import dev.casty.journal.tool.state.StoredActor;
import dev.casty.journal.tool.state.StoredActors;
import dev.casty.runtime.durable.inspection.StoredParts.Delivery;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Lists dead letters: deliveries that their receivers repeatedly failed to handle, kept in their senders' states. */
public record ListDeadLettersCommand(JournalLocation location) implements Command {
    @Override
    public int run(PrintStream out) throws IOException {
        try (var view = location.inspect()) {
            var found = new AtomicLong();
            new StoredActors(view, location).forEach(actor -> {
                var state = ReplayResult.replay(view, actor).state();
                var letters = letters(actor, state, out);
                letters.forEach(each -> print(actor, each, out));
                found.addAndGet(letters.size());
            });
            if (found.get() == 0) {
                out.println("there are no dead letters here");
            }
            return view.reportDamage(out);
        }
    }

    private static List<Delivery> letters(StoredActor actor, ActorState state, PrintStream out) {
        try {
            return state.parts().deadLetters();
        } catch (CodecException e) {
            out.println("what " + Text.printable(actor.path()) + " has delivered can't be read: "
                    + Text.printable(e.getMessage()));
            return List.of();
        }
    }

    private static void print(StoredActor actor, Delivery letter, PrintStream out) {
        out.println(Text.printable(actor.path()) + " " + letter.message().id() + ": "
                + Text.printable(letter.message().type()) + " for " + Text.printable(letter.receiver()));
        out.println("  " + Text.printable(letter.reason()));
    }
}
