package casty.samples.night;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Phaser;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** An actor with blocking handlers, used to cause a stuck handler and a deadlock. */
@Actor
final class Clerk {
    private static final Phaser MEETING = new Phaser(3);

    record Print(String letter) {}

    record CheckWith(ClerkRef other) {}

    record GetAnswer() {}

    /** The printer's queue. Nothing reads from it, so printing blocks forever. */
    private final SynchronousQueue<String> printer = new SynchronousQueue<>();

    @On
    void print(Print order) throws InterruptedException {
        printer.put(order.letter());
    }

    /**
     * Asks another clerk once all three are busy, so that they deadlock. Casty doesn't break this cycle, because each
     * wait has a limit that is shorter than its ask's timeout.
     */
    @On
    void checkWith(CheckWith order) throws InterruptedException, ExecutionException, TimeoutException {
        MEETING.arriveAndAwaitAdvance();
        order.other().askAsync(new GetAnswer(), Duration.ofHours(24)).get(12, TimeUnit.HOURS);
    }

    @On
    String answer(GetAnswer question) {
        return "yes";
    }
}
