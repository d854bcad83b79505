package dev.casty.tests.calls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.journal.FileJournal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the saga on real threads and a real file journal. */
class FileJournalCallsTest {
    @TempDir
    Path directory;

    private List<Trip.Itinerary> planTrips() {
        var builder = ActorSystem.builder().askTimeout(Duration.ofMinutes(1));
        try (var system = builder.journal(FileJournal.at(directory)).build()) {
            var agencies =
                    List.of(system.actor("hotel", AgencyRef.spec(50)), system.actor("airline", AgencyRef.spec(20)));
            var replies = new ArrayList<CompletableFuture<Trip.Itinerary>>();
            for (int number = 0; number < 40; number++) {
                var name = "trip-" + number;
                replies.add(system.actor(name, TripRef.spec()).once(name).askAsync(new Trip.Plan(name, agencies)));
            }
            return replies.stream().map(CompletableFuture::join).toList();
        }
    }

    @Test
    void repeatedRequestsGetTheSameRepliesAfterARestart() {
        var first = planTrips();

        assertThat(first.stream().filter(Trip.Itinerary::isBooked)).hasSizeLessThanOrEqualTo(20);
        assertThat(planTrips()).isEqualTo(first);
    }
}
