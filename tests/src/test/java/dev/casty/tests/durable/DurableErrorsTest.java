package dev.casty.tests.durable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.casty.Directive;
import dev.casty.StateException;
import dev.casty.SystemEvent;
import dev.casty.tests.durable.Account.Balance;
import dev.casty.tests.durable.Account.Deposit;
import dev.casty.tests.patience.PatientSystem;
import dev.casty.tests.puppet.Guardian;
import dev.casty.tests.puppet.GuardianRef;
import dev.casty.tests.puppet.Script;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Tests the preconditions of durable actors, and states that can't be written or recovered. */
class DurableErrorsTest extends DurableFixture {
    @Test
    void aDurableActorNeedsAJournal() {
        try (var without = PatientSystem.create()) {
            assertThatThrownBy(() -> without.actor("account", AccountRef.spec()))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("builder().journal(FileJournal.at(path))");
            assertThat(without.actor("account", AccountRef.spec().durable(false))
                            .ask(new Balance()))
                    .isZero();
        }
    }

    @Test
    void aDurableActorNeedsAName() {
        assertThatThrownBy(() -> system.actor(AccountRef.spec()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("actor(name, spec)");
    }

    @Test
    void theParentOfADurableActorNeedsAName() {
        var parent = system.actor(GuardianRef.spec(new Script()));

        assertThatThrownBy(() -> parent.ask(new Guardian.Act(ctx -> ctx.actor("account", AccountRef.spec()))))
                .hasRootCauseInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("all its ancestors");
    }

    @Test
    void withDurabilityDisabledNothingIsStored() {
        system.actor("account", AccountRef.spec().durable(false)).ask(new Deposit(5));

        reopen();

        assertThat(account().ask(new Balance())).isZero();
    }

    @Test
    void aFieldThatCannotBeSerializedIsNamedInTheError() {
        var podium = system.actor("podium", PodiumRef.spec());

        assertThatThrownBy(() -> podium.ask(new Podium.Climb("ada")))
                .cause()
                .hasMessageContaining("the field names of dev.casty.tests.durable.Podium can't be written")
                .hasMessageContaining("comparator");
    }

    @Test
    void anotherClassUnderTheSameNameDoesNotStartWithEmptyState() {
        var failures = new CopyOnWriteArrayList<SystemEvent.ActorGaveUp>();
        account().ask(new Deposit(5));
        reopen();
        system.events().subscribe(SystemEvent.ActorGaveUp.class, failures::add);

        system.actor("account", OtherRef.spec()).send(new Other.Touch());

        await().atMost(Duration.ofMinutes(1)).until(() -> !failures.isEmpty());
        assertThat(failures.get(0).cause())
                .isInstanceOf(StateException.class)
                .hasMessageContaining("dev.casty.tests.durable.Account");
        reopen();
        assertThat(account().ask(new Balance())).isEqualTo(5);
    }

    /** Returns the failures that an actor with an unreadable state reports before it gives up. */
    private List<Throwable> failuresAtStart(Runnable start) {
        var failures = new CopyOnWriteArrayList<Throwable>();
        var isOver = new CountDownLatch(1);
        system.events().subscribe(SystemEvent.class, event -> {
            if (event instanceof SystemEvent.ActorFailed failed) {
                failures.add(failed.cause());
            } else if (event instanceof SystemEvent.ActorGaveUp) {
                isOver.countDown();
            }
        });
        start.run();
        await().atMost(Duration.ofMinutes(1)).until(() -> isOver.getCount() == 0);
        return failures;
    }

    @Test
    void anUnreadableStateIsNotRetried() {
        account().ask(new Deposit(5));
        reopen();

        assertThat(failuresAtStart(() -> system.actor("account", OtherRef.spec())))
                .singleElement()
                .isInstanceOf(StateException.class);
    }

    @Test
    void anUnreadableStateIsNotRetriedEvenIfTheParentRequestsARestart() {
        var script = new Script();
        script.onChildFailure = (child, cause) -> Directive.RESTART;
        var spawned =
                new Guardian.Act(ctx -> ctx.actor("child", AccountRef.spec()).ask(new Deposit(5)));
        system.actor("parent", GuardianRef.spec(script)).ask(spawned);
        reopen();

        var other = new Guardian.Act(ctx -> ctx.actor("child", OtherRef.spec()));
        assertThat(failuresAtStart(
                        () -> system.actor("parent", GuardianRef.spec(script)).ask(other)))
                .singleElement()
                .isInstanceOf(StateException.class);
    }
}
