package dev.casty.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The dashboard names an operation after its method, and never shows its sensitive arguments. */
@Slow
class OperationNamesTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String SECRET = "open sesame";

    @AutoClose
    private final ActorSystem system = ActorSystem.builder()
            .askTimeout(TIMEOUT)
            .journal(new MemoryJournal())
            .build();

    @AutoClose
    private final Dashboard dashboard = Dashboard.builder().bind("localhost", 0).start(system);

    @BeforeEach
    void forwardToAJammedLocker() {
        system.actor("first", LockerRef.spec()).forward(system.actor("second", LockerRef.spec()), SECRET);
    }

    @ParameterizedTest
    @CsvSource({
        "events?path=/second, Locker.open",
        "actor?path=/second, Locker.open",
        "effects?message=Locker.open, Locker.open",
        "history?path=/first, Locker.open",
        "state?path=/first, Locker.forward",
        "flow, Locker.open"
    })
    void theApiNamesTheOperation(String view, String operation) {
        var request = HttpRequest.newBuilder(dashboard.address().resolve("/api/" + view))
                .build();
        try (var client = HttpClient.newHttpClient()) {
            await().atMost(TIMEOUT).untilAsserted(() -> {
                // The flow is recorded only while it is being watched.
                system.actor("second", LockerRef.spec()).send().open(SECRET);

                assertThat(client.send(request, BodyHandlers.ofString()).body())
                        .contains('"' + operation + '"')
                        .doesNotContain(SECRET, "LockerOp", "Locker.Open");
            });
        }
    }

    @Nested
    class InABrowser {
        @RegisterExtension
        static final PageDriver PAGE = new PageDriver();

        @Test
        void thePagesNameTheOperation() {
            PAGE.visit(dashboard, "effects");
            PAGE.awaitText("Locker.open", "the door is jammed");

            PAGE.visit(dashboard, "actor?path=%2Ffirst");
            PAGE.awaitText("Locker.forward", "Locker.open");
        }
    }
}
