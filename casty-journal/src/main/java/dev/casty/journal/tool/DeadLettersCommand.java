package dev.casty.journal.tool;

import dev.casty.codec.CodecException;
import dev.casty.runtime.insight.StoredDeliveries.Letter;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;

/** Lists dead letters: deliveries that their receivers repeatedly failed to handle, kept in their senders' states. */
record DeadLettersCommand(Place place) implements Command {
    @Override
    public int run(PrintStream out) throws IOException {
        try (var contents = place.inspect()) {
            boolean hasLetters = false;
            for (var actor : new StoredActors(contents, place).all()) {
                var state = new ActorState();
                StateReading.of(contents, actor, state);
                var letters = letters(actor, state, out);
                letters.forEach(each -> print(actor, each, out));
                hasLetters |= !letters.isEmpty();
            }
            if (!hasLetters) {
                out.println("there are no dead letters here");
            }
            return contents.status(out);
        }
    }

    private static List<Letter> letters(StoredActor actor, ActorState state, PrintStream out) {
        try {
            return state.deliveries().refused();
        } catch (CodecException e) {
            out.println("what " + Text.printable(actor.path()) + " has delivered can't be read: "
                    + Text.printable(e.getMessage()));
            return List.of();
        }
    }

    private static void print(StoredActor actor, Letter letter, PrintStream out) {
        out.println(Text.printable(actor.path()) + " " + letter.id() + ": " + Text.printable(letter.type()) + " for "
                + Text.printable(letter.receiver()));
        out.println("  " + Text.printable(letter.reason()));
    }
}
