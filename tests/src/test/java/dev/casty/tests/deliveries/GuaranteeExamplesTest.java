package dev.casty.tests.deliveries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.SystemEvent;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Retry;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The examples from the "Delivery guarantees" page of the guide. */
class GuaranteeExamplesTest {
    interface SmsService {
        void send(String text, String idempotencyKey);
    }

    static final class InvalidNumberException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    @Actor
    @Prefix("Texter")
    static final class Texter {
        record Text(String text) {}

        private final SmsService service;

        Texter(@Provided SmsService service) {
            this.service = service;
        }

        // region retry
        @On
        @Retry(maxBackoff = "5m", timeLimit = "24h", abortOn = InvalidNumberException.class)
        void send(Text message, TexterContext ctx) {
            service.send(message.text(), ctx.deliveryId().orElseThrow());
        }
        // endregion retry
    }

    @Actor
    @Durable
    @Prefix("Trial")
    static final class Trial {
        record End() {}

        record IsOver() {}

        private final TexterRef texter;
        private final Duration length;
        boolean isOver;

        Trial(TexterRef texter, Duration length) {
            this.texter = texter;
            this.length = length;
        }

        // region start
        @OnStart
        void start(TrialContext ctx) {
            if (!isOver && !ctx.hasReminder("end")) {
                ctx.remind("end", length, new End());
            }
        }
        // endregion start

        @On
        void end(End event, TrialContext ctx) {
            isOver = true;
            ctx.deliverTo(texter).send(new Texter.Text("Your trial has ended"));
        }

        @On
        boolean isOver(IsOver query) {
            return isOver;
        }
    }

    @Test
    void aNonRetryableExceptionDeadLettersTheDeliveryImmediately() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var calls = new ArrayList<String>();
            simulation.provide(SmsService.class, (text, key) -> {
                calls.add(text);
                throw new InvalidNumberException();
            });
            simulation.actor("trial", TrialRef.spec(simulation.actor("texter", TexterRef.spec()), Duration.ZERO));

            simulation.advance(Duration.ofHours(1));

            assertThat(calls).hasSize(1);
            assertThat(simulation.events().received(SystemEvent.DeadLetter.class))
                    .hasSize(1);
        });
    }

    @Test
    void aGuardedReminderIsNotPostponedByActivations() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            simulation.provide(SmsService.class, (text, key) -> {});
            var spec = TrialRef.spec(simulation.actor("texter", TexterRef.spec()), Duration.ofMinutes(12));
            var trial = simulation.actor("trial", spec.passivateAfter(Duration.ofMinutes(1)));
            var answers = new ArrayList<Boolean>();

            for (int visit = 0; visit < 3; visit++) {
                simulation.advance(Duration.ofMinutes(5));
                answers.add(trial.ask(new Trial.IsOver()));
            }

            assertThat(answers).isEqualTo(List.of(false, false, true));
        });
    }

    @Test
    void aReminderThatWasHeldBackFiresOnceBackgroundWorkHasStarted() throws InterruptedException {
        BlockingQueue<String> texts = new LinkedBlockingQueue<>();
        SmsService service = (text, key) -> texts.add(text);
        var journal = new MemoryJournal();
        var builder = ActorSystem.builder().askTimeout(Duration.ofMinutes(1)).provide(SmsService.class, service);
        try (var first = builder.journal(journal).holdBackgroundWork().build()) {
            var trial = first.actor("trial", TrialRef.spec(first.actor("texter", TexterRef.spec()), Duration.ZERO));
            assertThat(trial.ask(new Trial.IsOver())).isFalse();
        }

        // region hold
        var system = builder.journal(journal).holdBackgroundWork().build();
        system.actor("texter", TexterRef.spec());
        system.startBackgroundWork();
        // endregion hold

        try (system) {
            assertThat(texts.poll(1, TimeUnit.MINUTES)).isEqualTo("Your trial has ended");
        }
    }
}
