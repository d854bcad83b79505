package dev.casty.benchmarks.testing.pekko;

import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** An order that charges the bank and then notifies the warehouse. */
final class Order {
    sealed interface Command {}

    record Pay(int cents) implements Command {}

    private record Charged(Receipt receipt, Throwable failure) implements Command {}

    record Paid(int receipt) {}

    record Charge(int cents, ActorRef<Receipt> replyTo) {}

    record Receipt(int number) {}

    private Order() {}

    static Behavior<Command> create(ActorRef<Charge> bank, ActorRef<Paid> warehouse) {
        Behavior<Command> order = Behaviors.setup(context -> Behaviors.receive(Command.class)
                .onMessage(Pay.class, payment -> {
                    context.ask(
                            Receipt.class,
                            bank,
                            Duration.ofSeconds(5),
                            (ActorRef<Receipt> replyTo) -> new Charge(payment.cents(), replyTo),
                            Charged::new);
                    return Behaviors.same();
                })
                .onMessage(Charged.class, charged -> {
                    if (charged.receipt().number() < 0) {
                        throw new IllegalStateException("no cover");
                    }
                    warehouse.tell(new Paid(charged.receipt().number()));
                    return Behaviors.same();
                })
                .build());
        return Behaviors.supervise(order).onFailure(SupervisorStrategy.restart());
    }
}
