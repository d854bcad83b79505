package dev.casty.tests.rules;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.SystemEvent;
import dev.casty.depth.Slow;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Rule 18: an actor's deliveries and its stash are bounded in bytes, far below their limits by count. */
@Slow
class ByteBoundsTest {
    private static final String MEBIBYTE = "x".repeat(1 << 20);

    private static void deliver(Deployment app, TellerRef to, int count) {
        app.script.run(
                app.teller("shop"),
                ctx -> IntStream.range(0, count).forEach(_ -> ctx.deliverTo(to).send(new Teller.Limited(MEBIBYTE))));
    }

    @Test
    void aSenderWithSeventeenLargeDeliveriesIsThrottled() {
        Deployment.onOneNode((simulation, app) -> {
            app.script.failing.add(MEBIBYTE);
            deliver(app, app.teller("archive"), 17);

            var answer = app.teller("shop").askAsync(new Teller.Label());
            app.advance(ofMillis(500));
            assertThat(answer).isNotDone();

            app.script.failing.clear();
            app.advance(ofSeconds(2));
            assertThat(answer).isDone();
            assertThat(app.script.attemptsOf(MEBIBYTE)).isEqualTo(18);
            assertThat(app.deadLetters()).isEmpty();
        });
    }

    @Test
    void aDeliveryThatWouldOverfillTheStashFailsAndStaysWithItsSender() {
        Deployment.onOneNode((simulation, app) -> {
            var large = MEBIBYTE.repeat(22);
            var archive = app.teller("archive");

            for (int round = 0; round < 3; round++) {
                app.script.run(app.teller("shop"), ctx -> ctx.deliverTo(archive).send(new Teller.Stashed(large)));
                app.advance(ofSeconds(5));
            }

            assertThat(app.events(SystemEvent.DeadLetter.class))
                    .singleElement()
                    .satisfies(each -> assertThat(each.reason()).contains("must not exceed 67108864 bytes"));
        });
    }

    @Test
    void idleChannelsThatRetainLargeMessagesAreClosedEarly() {
        Deployment.onOneNode((simulation, app) -> {
            var receivers = IntStream.range(0, 9)
                    .mapToObj(each -> app.teller("to" + each))
                    .toList();
            receivers.forEach(each -> deliver(app, each, 1));
            app.advance(ofSeconds(1));

            assertThat(app.storedParts("/shop").outbox().sequences()).hasSizeLessThan(2);
        });
    }
}
