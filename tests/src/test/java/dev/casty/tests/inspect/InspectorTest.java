package dev.casty.tests.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.Supervision;
import dev.casty.depth.Slow;
import dev.casty.inspect.ActorQuery;
import dev.casty.inspect.ActorQuery.Order;
import dev.casty.inspect.ActorReport;
import dev.casty.inspect.ActorSummary;
import dev.casty.inspect.Inspector;
import dev.casty.inspect.Phase;
import dev.casty.inspect.RunningHandler;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the inspector's reports on actors and their running handlers. */
class InspectorTest {
    private final ActorSystem system = ActorSystem.create();
    private final Inspector inspector = system.inspector();
    private final CountDownLatch end = new CountDownLatch(1);

    @AfterEach
    void close() {
        end.countDown();
        system.close();
    }

    private ClerkRef clerk(String name) {
        return system.actor(name, ClerkRef.spec());
    }

    /** Spawns an actor whose handler blocks until the test ends. */
    private ClerkRef busy(String name) throws InterruptedException {
        var begun = new CountDownLatch(1);
        var clerk = clerk(name);
        clerk.send(new Clerk.Work(begun, end));
        assertThat(begun.await(1, TimeUnit.MINUTES)).isTrue();
        return clerk;
    }

    private ActorReport report(String path) {
        return inspector.actor(path).join().orElseThrow();
    }

    @Test
    void aQueryReturnsASortedPageOfMatches() {
        for (int i = 0; i < 30; i++) {
            clerk("clerk-" + (10 + i));
        }
        clerk("boss").ask(new Clerk.Hire("Clerk-of-boss"));
        system.actor(ClerkRef.spec());

        var page =
                inspector.actors(ActorQuery.all().containing("clerk-").from(28).limit(10));
        assertThat(page.found()).isEqualTo(31);
        assertThat(page.actors())
                .extracting(ActorSummary::path)
                .containsExactly("/clerk-38", "/clerk-39", "/boss/Clerk-of-boss");
        assertThat(inspector.actors(ActorQuery.all().childrenOf("/")).found()).isEqualTo(32);
        assertThat(inspector.actors(ActorQuery.all().childrenOf("/boss")).actors())
                .extracting(ActorSummary::path)
                .containsExactly("/boss/Clerk-of-boss");
        assertThat(inspector.system().actors()).isEqualTo(33);
    }

    @Test
    void anUnnamedActorIsFoundByItsDisplayedPath() {
        system.actor(ClerkRef.spec()).ask(new Clerk.Ping());
        var shown = inspector.actors(ActorQuery.all()).actors().getFirst();
        assertThat(shown.path()).startsWith("/$");
        assertThat(report(shown.path()).summary()).isEqualTo(shown);
    }

    @Test
    void actorsCanBeSortedByMailboxSize() throws InterruptedException {
        clerk("idle").ask(new Clerk.Ping());
        busy("busy");
        var late = busy("late");
        late.send(new Clerk.Ping());
        late.send(new Clerk.Ping());

        var actors = inspector.actors(ActorQuery.all().sortedBy(Order.WAITING)).actors();
        assertThat(actors).extracting(ActorSummary::path).containsExactly("/late", "/busy", "/idle");
        assertThat(actors).extracting(ActorSummary::waiting).containsExactly(2, 0, 0);
        assertThat(actors.getFirst().message()).isEqualTo("Clerk.Work");
    }

    @Test
    void aHangingHandlerIsReportedWithItsStackTrace() throws InterruptedException {
        busy("busy");
        var report = report("/busy");
        assertThat(report.answered()).isFalse();
        assertThat(report.handler())
                .extracting(RunningHandler::message, RunningHandler::type)
                .containsExactly("Clerk.Work", "Clerk");
        assertThat(report.stack()).anyMatch(each -> each.contains("Clerk.work"));
        assertThat(report.stack()).noneMatch(each -> each.contains("HandlerInvoker"));
        assertThat(inspector.handlers()).extracting(RunningHandler::path).containsExactly("/busy");
    }

    @Test
    void aHangingHandlerDoesNotBlockAHistoryRequest() throws InterruptedException {
        try (var durable = ActorSystem.builder().journal(new MemoryJournal()).build()) {
            var begun = new CountDownLatch(1);
            durable.actor("busy", ClerkRef.spec()).send(new Clerk.Work(begun, end));
            begun.await();

            assertThat(durable.inspector().history("/busy"))
                    .succeedsWithin(Duration.ofMinutes(1))
                    .isEqualTo(Optional.empty());
            end.countDown();
        }
    }

    @Test
    @Slow
    void aCycleOfWaitingActorsIsReported() throws InterruptedException {
        var one = clerk("one");
        var other = clerk("other");
        var outside = clerk("outside");
        var all = new CountDownLatch(3);
        one.send(new Clerk.WaitFor(other, all));
        other.send(new Clerk.WaitFor(one, all));
        outside.send(new Clerk.WaitFor(one, all));

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(inspector.handlers())
                        .extracting(each -> each.path() + " "
                                + (each.waitsFor() == null
                                        ? ""
                                        : each.waitsFor().asked() + " "
                                                + each.waitsFor().inCircle()))
                        .containsExactlyInAnyOrder("/one /other true", "/other /one true", "/outside /one false"));
        assertThat(report("/one").waitedForBy())
                .extracting(RunningHandler::path)
                .containsExactlyInAnyOrder("/other", "/outside");
    }

    @Test
    void aReportListsTimersAndChildren() {
        try (var sim = Simulation.seeded(1)) {
            var clerk = sim.system().actor("clerk", ClerkRef.spec());
            clerk.ask(new Clerk.Remind(Duration.ofHours(1)));
            clerk.ask(new Clerk.Hire("child"));
            var pending = sim.system().inspector().actor("/clerk");
            sim.advance(Duration.ofSeconds(1));

            var report = pending.resultNow().orElseThrow();
            assertThat(report.answered()).isTrue();
            assertThat(report.handler()).isNull();
            assertThat(report.summary().hasChildren()).isTrue();
            assertThat(report.timers()).singleElement().satisfies(timer -> {
                assertThat(timer.message()).isEqualTo("Clerk.Ping");
                assertThat(timer.due()).isBetween(Duration.ofMinutes(59), Duration.ofHours(1));
                assertThat(timer.interval()).isNull();
            });
        }
    }

    @Test
    void aFailureIsShownUntilTheActorHasRecovered() {
        var clerk = system.actor(
                "clerk",
                ClerkRef.spec()
                        .supervision(Supervision.restart().backoff(Duration.ofHours(1), Duration.ofHours(1), 1)));
        clerk.send(new Clerk.Fail("no ink"));
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            var report = report("/clerk");
            assertThat(report.summary().phase()).isEqualTo(Phase.BACKING_OFF);
            assertThat(report.failure())
                    .isEqualTo(new ActorReport.Failure("java.lang.IllegalStateException: no ink", "Clerk.Fail"));
        });
        assertThat(inspector.actors(ActorQuery.all().inTrouble()).found()).isEqualTo(1);
        assertThat(inspector.system().classes().getFirst().troubled()).isEqualTo(1);
    }

    @Test
    void thereIsNoReportForAMissingActor() {
        clerk("clerk");
        assertThat(inspector.actor("/nobody").join()).isEmpty();
        assertThat(inspector.actor("/clerk/nobody").join()).isEmpty();
        assertThat(inspector.actor("").join()).isEmpty();
        assertThat(inspector.history("/clerk").join()).isEmpty();
    }
}
