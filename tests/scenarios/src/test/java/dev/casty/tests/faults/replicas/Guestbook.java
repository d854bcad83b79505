package dev.casty.tests.faults.replicas;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A durable list of guests that replies to every message with the whole list. */
@Actor
@Durable
final class Guestbook {
    /** Adds the guest, even if already present. */
    record Sign(String guest) {}

    /** Adds the guest unless already present, so it is idempotent. */
    record SignOnce(String guest) {}

    /** Adds the guest at the end of a handler that takes the given time. */
    record SignSlowly(String guest, Duration work) {}

    record Read() {}

    List<String> guests = new ArrayList<>();

    @On
    List<String> sign(Sign msg) {
        guests.add(msg.guest());
        return List.copyOf(guests);
    }

    @On
    List<String> signOnce(SignOnce msg) {
        if (!guests.contains(msg.guest())) {
            guests.add(msg.guest());
        }
        return List.copyOf(guests);
    }

    @On
    List<String> signSlowly(SignSlowly msg) throws InterruptedException {
        Thread.sleep(msg.work());
        guests.add(msg.guest());
        return List.copyOf(guests);
    }

    @On
    List<String> read(Read msg) {
        return List.copyOf(guests);
    }
}
