package casty.samples.provided;

import dev.casty.ActorSystem;
import dev.casty.journal.MemoryJournal;

/** Demonstrates dependency injection, in one system that provides a bank and in one that doesn't. */
final class Main {
    void main() {
        var journal = new MemoryJournal();
        // region provide
        Bank bank = (key, account, cents) -> "receipt 1 for " + cents + " cents from " + account;
        try (var system =
                ActorSystem.builder().journal(journal).provide(Bank.class, bank).build()) {
            PaymentRef payment = system.actor("ada", PaymentRef.spec("DE02"));
            IO.println(payment.once("order-17").ask(new Payment.Charge(1900)));
        }
        // endregion provide

        // region missing
        try (var system = ActorSystem.builder().journal(journal).build()) {
            system.actor("ada", PaymentRef.spec("DE02"));
        } catch (IllegalArgumentException e) {
            IO.println(e.getMessage());
        }
        // endregion missing
    }
}
