package dev.casty.tests.turns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.Supervision;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.MultiChildStrategy;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Provided;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests which kinds of work keep the later attempts of a failing delivery from restarting its receiver. */
class RetryRestartsTest {
    /** Ends between the restarts after 5 and 21 minutes. */
    private static final Duration OUTAGE = Duration.ofMinutes(10);

    enum Activity {
        NOTHING,
        REPEATING_REMINDER,
        DEADLINE_SET_ONCE,
        TIMER_OF_FAILING_HANDLER,
        TIMER,
        RECEIVE_TIMEOUT,
        CHILD,
        CALLBACK,
        DEADLINE_SET_AT_EACH_START,
        STASHED_MESSAGE,
        OWED_REPLY
    }

    record Enqueue() {}

    record Post() {}

    record Note() {}

    record Postpone() {}

    record Await() {}

    @Actor
    @Durable
    @Keyed("turn_mailer")
    @Prefix("Mailer")
    static final class Mailer {
        private static final Duration LATER = Duration.ofHours(1);

        private final Activity activity;
        private final World world;

        Mailer(Activity activity, @Provided World world) {
            this.activity = activity;
            this.world = world;
        }

        @OnStart
        void start(MailerContext ctx) {
            world.log.add("mailer starts");
            switch (activity) {
                case REPEATING_REMINDER -> ctx.remindEvery("report", LATER, new Note());
                case DEADLINE_SET_ONCE -> {
                    if (!ctx.hasReminder("deadline")) {
                        ctx.remind("deadline", LATER, new Note());
                    }
                }
                case DEADLINE_SET_AT_EACH_START -> ctx.remind("deadline", LATER, new Note());
                case TIMER -> ctx.schedule(LATER, new Note());
                case RECEIVE_TIMEOUT -> ctx.receiveTimeout(LATER, new Note());
                case CHILD -> ctx.actor("clerk", ClerkRef.spec("clerk"));
                case CALLBACK -> ctx.pipeToSelf(world.bank, (self, cents) -> {}, (self, failure) -> {});
                default -> {}
            }
        }

        @On
        void enqueue(Enqueue order, MailerContext ctx) {
            ctx.deliverTo(ctx.self()).send(new Post());
        }

        @On
        void post(Post delivery, MailerContext ctx) {
            if (activity == Activity.TIMER_OF_FAILING_HANDLER) {
                ctx.schedule(LATER, new Note());
            }
            world.log.add("post fails");
            throw new IllegalStateException("not connected");
        }

        @On
        void note(Note note) {}

        @On
        void postpone(Postpone message, MailerContext ctx) {
            ctx.stash();
        }

        @On
        CompletionStage<Long> await(Await query) {
            return world.bank;
        }
    }

    @Actor
    @Prefix("PostOffice")
    static final class PostOffice {
        @On
        void enqueue(Enqueue order, PostOfficeContext ctx) {
            ctx.actor("clerk", ClerkRef.spec("clerk"));
            ctx.actor("mailer", MailerRef.spec(Activity.NOTHING)).send(order);
        }
    }

    private static void failDuringOutage(Simulation simulation, Activity activity) {
        var mailer = MailerRef.of(simulation.system(), activity);
        if (activity == Activity.STASHED_MESSAGE) {
            mailer.send(new Postpone());
        } else if (activity == Activity.OWED_REPLY) {
            var _ = mailer.askAsync(new Await(), OUTAGE.multipliedBy(2));
        }
        mailer.ask(new Note());
        simulation.advance(Duration.ofSeconds(1));
        mailer.ask(new Enqueue());
        simulation.advance(OUTAGE);
    }

    @ParameterizedTest
    @EnumSource(names = {"NOTHING", "REPEATING_REMINDER", "DEADLINE_SET_ONCE", "TIMER_OF_FAILING_HANDLER"})
    void everyAttemptRestartsAnActorThatHasNothingToLose(Activity activity) {
        World.run((simulation, world) -> {
            failDuringOutage(simulation, activity);

            assertThat(world.count("mailer starts")).isGreaterThan(20).isEqualTo(1 + world.count("post fails"));
        });
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"NOTHING", "REPEATING_REMINDER", "DEADLINE_SET_ONCE", "TIMER_OF_FAILING_HANDLER"})
    void anActorWithWorkRestartsAtGrowingIntervals(Activity activity) {
        World.run((simulation, world) -> {
            failDuringOutage(simulation, activity);

            assertThat(world.count("post fails")).isGreaterThan(20);
            assertThat(world.count("mailer starts"))
                    .as("first, and after 0, 1 and 5 minutes")
                    .isEqualTo(4);
        });
    }

    @Test
    void anActorWhoseSiblingsRestartWithItRestartsAtGrowingIntervals() {
        World.run((simulation, world) -> {
            var supervision = Supervision.DEFAULT.children(MultiChildStrategy.ONE_FOR_ALL);
            simulation
                    .actor("office", PostOfficeRef.spec().supervision(supervision))
                    .ask(new Enqueue());
            simulation.advance(OUTAGE);

            assertThat(world.count("post fails")).isGreaterThan(20);
            assertThat(world.count("mailer starts")).isEqualTo(4);
        });
    }
}
