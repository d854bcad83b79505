package dev.casty.tests.reminders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorFailedException;
import dev.casty.ActorSystem;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import dev.casty.tests.reminders.Diary.Cancel;
import dev.casty.tests.reminders.Diary.Every;
import dev.casty.tests.reminders.Diary.Later;
import dev.casty.tests.reminders.Diary.Read;
import dev.casty.tests.reminders.Diary.Say;
import java.time.Duration;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the reminders of a durable actor on a single node. */
class RemindersTest {
    private final MemoryJournal journal = new MemoryJournal();

    @BeforeEach
    void resetFailures() {
        Diary.failures = 0;
    }

    private void run(BiConsumer<Simulation, DiaryRef> test) {
        Simulation.run(1, journal, simulation -> test.accept(simulation, ada(simulation)));
    }

    private static DiaryRef ada(Simulation simulation) {
        return simulation.system().actor("ada", DiaryRef.spec("Ada"));
    }

    @Test
    void aReminderFiresWhenItIsDue() {
        run((simulation, ada) -> {
            ada.ask(new Later("tea", Duration.ofHours(1), "tea"));
            simulation.advance(Duration.ofMinutes(59));
            assertThat(ada.ask(new Read())).containsExactly("will tea");
            simulation.advance(Duration.ofMinutes(1));
            assertThat(ada.ask(new Read())).containsExactly("will tea", "Ada: tea");
            simulation.advance(Duration.ofDays(1));
            assertThat(ada.ask(new Read())).hasSize(2);
        });
    }

    @Test
    void aReminderActivatesAnActorThatHasNotBeenSpawned() {
        run((simulation, ada) -> ada.ask(new Later("tea", Duration.ofHours(1), "tea")));
        // Every simulation starts at the same time.
        Simulation.run(2, journal, simulation -> simulation.advance(Duration.ofHours(1)));
        run((simulation, ada) -> assertThat(ada.ask(new Read())).containsExactly("will tea", "Ada: tea"));
    }

    @Test
    void overdueRemindersFireImmediatelyInOrderAndBeforeMessages() {
        run((simulation, ada) -> {
            ada.ask(new Later("b", Duration.ofSeconds(2), "second"));
            ada.ask(new Later("a", Duration.ofSeconds(1), "first"));
            ada.ask(new Later("c", Duration.ofSeconds(2), "third"));
        });
        // The simulated clock was in 2001, so all reminders are overdue in real time.
        try (var system = ActorSystem.builder().journal(journal).build()) {
            var ada = system.actor("ada", DiaryRef.spec("Ada"));
            assertThat(ada.ask(new Read())).endsWith("Ada: first", "Ada: second", "Ada: third");
        }
    }

    @Test
    void aReminderSetByAFailedHandlerNeverFires() {
        run((simulation, ada) -> {
            ada.ask(new Later("tea", Duration.ofHours(2), "tea"));
            assertThatThrownBy(() -> ada.ask(new Later("tea", Duration.ofHours(1), "fail")))
                    .isInstanceOf(ActorFailedException.class);
            simulation.advance(Duration.ofHours(3));
            assertThat(ada.ask(new Read())).containsExactly("will tea", "Ada: tea");
        });
    }

    @Test
    void aReminderIsRetriedIfItsHandlerFails() {
        Diary.failures = 2;
        run((simulation, ada) -> {
            ada.ask(new Later("work", Duration.ofHours(1), "hard work"));
            simulation.advance(Duration.ofHours(1));
            assertThat(ada.ask(new Read())).containsExactly("will hard work");
            simulation.advance(Duration.ofHours(1));
            assertThat(ada.ask(new Read())).containsExactly("will hard work", "Ada: hard work");
            assertThat(Diary.failures).isEqualTo(-1);
        });
    }

    @Test
    void aReminderReplacesAnEarlierOneWithTheSameName() {
        run((simulation, ada) -> {
            ada.ask(new Later("tea", Duration.ofHours(1), "tea"));
            simulation.advance(Duration.ofMinutes(30));
            ada.ask(new Later("tea", Duration.ofHours(1), "more tea"));
            simulation.advance(Duration.ofHours(3));
            assertThat(ada.ask(new Read())).containsExactly("will tea", "will more tea", "Ada: more tea");
        });
    }

    @Test
    void aCancelledReminderDoesNotFire() {
        run((simulation, ada) -> {
            ada.ask(new Later("tea", Duration.ofHours(1), "tea"));
            assertThat(ada.ask(new Cancel("tea"))).isTrue();
            assertThat(ada.ask(new Cancel("tea"))).isFalse();
            simulation.advance(Duration.ofHours(3));
            assertThat(ada.ask(new Read())).containsExactly("will tea");
        });
    }

    @Test
    void aRepeatingReminderFiresOncePerInterval() {
        run((simulation, ada) -> ada.ask(new Every("rent", Duration.ofDays(30), "rent")));
        Simulation.run(2, journal, simulation -> simulation.advance(Duration.ofDays(100)));
        run((simulation, ada) -> {
            assertThat(ada.ask(new Read())).containsExactly("Ada: rent", "Ada: rent", "Ada: rent");
            assertThat(ada.ask(new Cancel("rent"))).isTrue();
        });
    }

    @Test
    void aHandlerCanRescheduleTheReminderThatTriggeredIt() {
        run((simulation, ada) -> {
            ada.ask(new Later("chain", Duration.ofMinutes(1), "chain"));
            simulation.advance(Duration.ofMinutes(3));
            assertThat(ada.ask(new Read())).containsExactly("will chain", "Ada: chain", "Ada: chain+", "Ada: chain++");
        });
    }

    @Test
    void deletingTheStateCancelsItsReminders() {
        run((simulation, ada) -> {
            ada.ask(new Later("tea", Duration.ofHours(1), "tea"));
            ada.ask(new Diary.Forget());
            simulation.advance(Duration.ofHours(2));
            var next = ada(simulation);
            next.ask(new Say("new"));
            assertThat(next.ask(new Read())).containsExactly("new");
        });
    }

    @Test
    void aReminderReactivatesAPassivatedActor() {
        Simulation.run(1, journal, simulation -> {
            var spec = DiaryRef.spec("Ada").passivateAfter(Duration.ofMinutes(1));
            simulation.system().actor("ada", spec).ask(new Later("tea", Duration.ofHours(1), "tea"));
            simulation.advance(Duration.ofHours(2));
        });
        run((simulation, ada) -> assertThat(ada.ask(new Read())).containsExactly("will tea", "Ada: tea"));
    }

    @Test
    void aNonDurableActorCannotSetReminders() {
        Simulation.run(1, journal, simulation -> {
            var ada = simulation.system().actor("ada", DiaryRef.spec("Ada").durable(false));
            assertThatThrownBy(() -> ada.ask(new Later("tea", Duration.ofHours(1), "tea")))
                    .hasRootCauseInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("was spawned with durable(false), so it can't persist its reminders");
        });
    }
}
