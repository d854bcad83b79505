package dev.casty.tests.provided;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Injects named, optional and nullable dependencies. */
@Actor
final class Chooser {
    record Describe() {}

    private final String found;

    Chooser(
            @Provided("main") Bank main,
            @Provided("backup") Optional<Bank> backup,
            @Provided @Nullable Runnable alarm,
            @Provided("limit") int limit) {
        found = main.name() + ", " + backup.map(Bank::name).orElse("no backup") + ", "
                + (alarm == null ? "no alarm" : "an alarm") + ", " + limit;
    }

    @On
    String describe(Describe msg) {
        return found;
    }
}
