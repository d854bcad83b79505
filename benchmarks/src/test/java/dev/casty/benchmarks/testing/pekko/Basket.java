package dev.casty.benchmarks.testing.pekko;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** A basket that empties itself half an hour after the last article. */
final class Basket extends EventSourcedBehavior<Basket.Command, Basket.Event, List<String>> {
    sealed interface Command {}

    record Add(String article) implements Command {}

    record Articles(ActorRef<List<String>> replyTo) implements Command {}

    record Expire() implements Command {}

    sealed interface Event {}

    record Added(String article) implements Event {}

    record Expired() implements Event {}

    private final TimerScheduler<Command> timers;

    private Basket(TimerScheduler<Command> timers) {
        super(PersistenceId.ofUniqueId("basket"));
        this.timers = timers;
    }

    static Behavior<Command> create() {
        return Behaviors.withTimers(Basket::new);
    }

    @Override
    public List<String> emptyState() {
        return List.of();
    }

    @Override
    public CommandHandler<Command, Event, List<String>> commandHandler() {
        return newCommandHandlerBuilder()
                .forAnyState()
                .onCommand(
                        Add.class,
                        (articles, add) -> Effect()
                                .persist(new Added(add.article()))
                                .thenRun(() -> timers.startSingleTimer(new Expire(), Duration.ofMinutes(30))))
                .onCommand(
                        Articles.class,
                        (articles, query) ->
                                Effect().none().thenRun(() -> query.replyTo().tell(articles)))
                .onCommand(Expire.class, (articles, event) -> Effect().persist(new Expired()))
                .build();
    }

    @Override
    public EventHandler<List<String>, Event> eventHandler() {
        return newEventHandlerBuilder()
                .forAnyState()
                .onEvent(Added.class, (articles, added) -> {
                    var more = new ArrayList<>(articles);
                    more.add(added.article());
                    return List.copyOf(more);
                })
                .onEvent(Expired.class, (articles, expired) -> List.of())
                .build();
    }
}
