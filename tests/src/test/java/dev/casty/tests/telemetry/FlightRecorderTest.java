package dev.casty.tests.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.tests.puppet.Puppet;
import dev.casty.tests.puppet.PuppetRef;
import dev.casty.tests.puppet.Quietly;
import dev.casty.tests.puppet.Script;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the events that actors emit to JDK Flight Recorder. */
class FlightRecorderTest {
    @TempDir
    Path folder;

    @Test
    void aRecordingShowsHandlersAsksAndRestarts() throws IOException {
        var file = folder.resolve("actors.jfr");
        try (var system = ActorSystem.create();
                var recording = new Recording()) {
            var puppet = system.actor("puppet", PuppetRef.spec(new Script()));
            recording.enable("dev.casty.Handler").withThreshold(Duration.ZERO);
            recording.enable("dev.casty.Ask").withThreshold(Duration.ZERO);
            recording.enable("dev.casty.Restart");
            recording.start();
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                puppet.ask(new Puppet.Note("seen"));
                Quietly.quietly(() -> puppet.ask(new Puppet.Act(ctx -> {
                    throw new IllegalStateException("on purpose");
                })));
                recording.dump(file);
                assertThat(RecordingFile.readAllEvents(file).stream()
                                .map(each -> each.getEventType().getName() + " " + each.getString("actor"))
                                .collect(Collectors.toSet()))
                        .contains("dev.casty.Handler /puppet", "dev.casty.Ask /puppet", "dev.casty.Restart /puppet");
            });
        }
    }
}
