package dev.casty.tests.modes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.Prefix;
import dev.casty.stream.Emitted;
import dev.casty.stream.EventPosition;
import dev.casty.tests.modes.Database.Mode;
import dev.casty.tests.modes.Database.Turn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Effects whose stored form includes an actor's path keep their meaning. The parameter is the mode that writes first. */
class PendingEffectsTest {
    /** The number of times that the post 1 has yet to fail. */
    private static final AtomicInteger FAILURES = new AtomicInteger();

    private final Database database = new Database(1);

    record Post(int number) {}

    record Posted(int number) {}

    record Read() {}

    private static void failIfFirst(Post post) {
        if (post.number() == 1 && FAILURES.getAndDecrement() > 0) {
            throw new IllegalStateException("not yet");
        }
    }

    @Actor
    @Durable
    @Keyed("desk")
    @Emits(value = Posted.class, keep = 10)
    @Prefix("Desk")
    static final class Desk {
        record Open() {}

        record Position() {}

        boolean isOpen;
        List<Integer> posts = new ArrayList<>();

        @On
        void open(Open order, DeskContext ctx) {
            isOpen = true;
            ctx.unstashAll();
        }

        @On
        void post(Post post, DeskContext ctx) {
            if (isOpen) {
                failIfFirst(post);
                posts.add(post.number());
                ctx.emit(new Posted(post.number()));
            } else {
                ctx.stash();
            }
        }

        @On
        EventPosition position(Position query, DeskContext ctx) {
            return ctx.position();
        }

        @On
        List<Integer> read(Read query) {
            return List.copyOf(posts);
        }
    }

    @Actor
    @Durable
    @Keyed("clerk")
    @Prefix("Clerk")
    static final class Clerk {
        record Print(int number) {}

        @OnStart
        void start(ClerkContext ctx) {
            ctx.actor("printer", PrinterRef.spec());
        }

        @On
        void post(Post post, ClerkContext ctx) {
            ctx.deliverTo(DeskRef.of(ctx)).send(post);
        }

        @On
        void print(Print order, ClerkContext ctx) {
            ctx.deliverTo(ctx.actor("printer", PrinterRef.spec())).send(new Post(order.number()));
        }
    }

    /** A child that is not durable. */
    @Actor
    @Prefix("Printer")
    static final class Printer {
        @On
        void post(Post post, PrinterContext ctx) {
            failIfFirst(post);
            PurseRef.of(ctx, "printed").send(new Purse.Credit(post.number()));
        }
    }

    private static DeskRef desk(Turn turn) {
        return DeskRef.of(turn.system());
    }

    private static ClerkRef clerk(Turn turn) {
        return ClerkRef.of(turn.system());
    }

    @ParameterizedTest
    @EnumSource
    void aDeliveryDoesNotOvertakeOneThatWasStashedInTheOtherMode(Mode first) {
        FAILURES.set(1);
        database.run(first, turn -> {
            clerk(turn).ask(new Post(1));
            turn.settle();
        });

        database.run(first.other(), turn -> {
            turn.settle();
            desk(turn).ask(new Desk.Open());
            clerk(turn).ask(new Post(2));
            turn.settle();

            assertThat(FAILURES).hasValue(-1);
            assertThat(desk(turn).ask(new Read())).containsExactly(1, 2);
        });
    }

    @ParameterizedTest
    @EnumSource
    void aDeliveryReachesAChildThatIsNotDurable(Mode first) {
        FAILURES.set(Integer.MAX_VALUE);
        database.run(first, turn -> clerk(turn).ask(new Clerk.Print(1)));
        FAILURES.set(0);

        database.run(first.other(), turn -> {
            turn.settle();
            assertThat(turn.read("printed").received()).containsExactly(1);
        });
    }

    @ParameterizedTest
    @EnumSource
    void aReaderResumesFromAPositionOfTheOtherMode(Mode first) {
        var position = new AtomicReference<>(EventPosition.START);
        database.run(first, turn -> {
            desk(turn).ask(new Desk.Open());
            desk(turn).ask(new Post(2));
            position.set(desk(turn).ask(new Desk.Position()));
            desk(turn).ask(new Post(3));
        });

        database.run(first.other(), turn -> {
            turn.settle();
            var reader = new Reader(new ArrayList<>());
            desk(turn).events(position.get()).subscribe(reader);
            desk(turn).ask(new Post(4));
            turn.advance(Duration.ofSeconds(5));

            assertThat(reader.seen()).containsExactly(new Posted(3), new Posted(4));
        });
    }

    private record Reader(List<Object> seen) implements Flow.Subscriber<Emitted<Posted>> {
        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(Emitted<Posted> item) {
            seen.add(item.event());
        }

        @Override
        public void onError(Throwable failure) {
            seen.add(failure);
        }

        @Override
        public void onComplete() {}
    }
}
