package casty.samples.evolution;

import casty.samples.evolution.after.CartRef;
import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.journal.Journal;
import dev.casty.journal.MemoryJournal;

/** Demonstrates schema evolution: a newer version of a class reads the state that an older version wrote. */
final class Main {
    void main() {
        var journal = new MemoryJournal();
        lastYear(journal);
        today(journal);
        byMistake(journal);
    }

    private static void lastYear(Journal journal) {
        try (var system = ActorSystem.builder().journal(journal).build()) {
            var cart = system.actor("ada", casty.samples.evolution.before.CartRef.spec());
            cart.ask(new casty.samples.evolution.before.Cart.AddItem("teapot", 1));
            cart.ask(new casty.samples.evolution.before.Cart.AddItem("cup", 6));
        }
    }

    private static void today(Journal journal) {
        try (var system = ActorSystem.builder().journal(journal).build()) {
            var cart = system.actor("ada", CartRef.spec());
            cart.ask(new casty.samples.evolution.after.Cart.AddItem("spoon", 12));
            IO.println(cart.ask(new casty.samples.evolution.after.Cart.Describe()));
        }
    }

    private static void byMistake(Journal journal) {
        try (var system = ActorSystem.builder().journal(journal).build()) {
            system.actor("ada", WrongCartRef.spec()).ask(new WrongCart.Ship());
        } catch (AskException e) {
            IO.println(e.getCause() == null ? e.getMessage() : e.getCause().getMessage());
        }
    }
}
