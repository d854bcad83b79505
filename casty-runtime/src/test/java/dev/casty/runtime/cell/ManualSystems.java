package dev.casty.runtime.cell;

import dev.casty.Provisions;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.actor.host.SystemConfig;
import dev.casty.runtime.manual.ManualDispatcher;
import dev.casty.runtime.manual.ManualTime;
import dev.casty.runtime.system.LocalSystem;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;

/** Starts systems without a journal, whose actors run only when the test runs their dispatcher. */
final class ManualSystems {
    private ManualSystems() {}

    static LocalSystem start(String name, ManualDispatcher dispatcher, RandomGenerator random) {
        var config = new SystemConfig(
                name,
                Duration.ofSeconds(1),
                null,
                List.of(),
                Provisions.none(),
                false,
                SystemConfig.DEFAULT_SHUTDOWN_TIMEOUT,
                List.of(),
                OptionalLong.empty(),
                Map.of(),
                Map.of());
        var time = new ManualTime();
        return LocalSystem.start(config, new Platform(time, time, dispatcher, Runnable::run, random), null);
    }
}
