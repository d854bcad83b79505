package dev.casty.tests.evolution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.SystemEvent;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Retry;
import dev.casty.annotation.StableName;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An effect keeps the retry policy with which it was committed, whatever a later version declares. */
class ChangedRetryTest {
    private static final String MAILER = "dev.casty.tests.evolution.ChangedRetryTest$Patient";

    private final MemoryJournal journal = new MemoryJournal();

    record Mail(String text) {}

    record Post(String text) {}

    record Remind(String text) {}

    @Test
    void aPendingDeliveryKeepsItsPolicyAndANewOneGetsTheNewPolicy() {
        Simulation.run(1, journal, old -> {
            old.actor("mailer", PatientMailerRef.spec()).ask(new Post("old"));
            old.advance(Duration.ofSeconds(5));
        });

        Simulation.run(2, journal, current -> {
            var deadLetters = new ArrayList<Object>();
            current.system().events().subscribe(SystemEvent.DeadLetter.class, each -> deadLetters.add(each.message()));
            current.actor("mailer", HastyMailerRef.spec());
            current.actor("other", HastyMailerRef.spec()).ask(new Post("new"));
            current.advance(Duration.ofMinutes(10));

            assertThat(deadLetters).isEqualTo(List.of(new Mail("new")));
            assertThat(current.system().inspector().stuckEffects()).hasSize(1);
        });
    }

    @Test
    void aReminderKeepsItsPolicy() {
        Simulation.run(
                1, journal, old -> old.actor("mailer", PatientMailerRef.spec()).ask(new Remind("old")));

        Simulation.run(2, journal, current -> {
            var deadLetters = new ArrayList<SystemEvent.DeadLetter>();
            current.system().events().subscribe(SystemEvent.DeadLetter.class, deadLetters::add);
            current.actor("mailer", HastyMailerRef.spec());
            current.advance(Duration.ofMinutes(10));

            assertThat(deadLetters).isEmpty();
            assertThat(current.system().inspector().stuckEffects()).hasSize(1);
        });
    }

    @Actor
    @Durable
    @Prefix("PatientMailer")
    @SuppressWarnings("CASTY-0209") // the old version of Hasty
    static final class Patient {
        @On
        void post(Post order, PatientMailerContext ctx) {
            ctx.deliverTo(ctx.self()).send(new Mail(order.text()));
        }

        @On
        void remind(Remind order, PatientMailerContext ctx) {
            ctx.remind("mail", Duration.ofMinutes(1), new Mail(order.text()));
        }

        @On
        @Retry(timeLimit = "24h", initialBackoff = "1s")
        void mail(Mail mail) {
            throw new IllegalStateException("the mail server is down");
        }
    }

    @Actor
    @Durable
    @Prefix("HastyMailer")
    @StableName(MAILER)
    static final class Hasty {
        @On
        void post(Post order, HastyMailerContext ctx) {
            ctx.deliverTo(ctx.self()).send(new Mail(order.text()));
        }

        @On
        @Retry(maxAttempts = 1)
        void mail(Mail mail) {
            throw new IllegalStateException("the mail server is down");
        }
    }
}
