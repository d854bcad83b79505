package dev.casty.runtime.durable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.codec.Surroundings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** What a receiver knows of its channels is what its entries say. */
class ArrivalsTest {
    private static final long NOW = 1_000_000;
    private static final long LATER = NOW + Duration.ofHours(1).toMillis();

    private final Encoder encoder = new Encoder(Surroundings.NONE);
    private final Arrivals arrivals = new Arrivals();
    private final List<byte[]> entries = new ArrayList<>();

    private void write() {
        entries.add(Objects.requireNonNull(arrivals.change(encoder)));
        arrivals.accept();
    }

    private Arrivals recovered() {
        var read = new Arrivals();
        for (var entry : entries) {
            var in = encoder.reader(entry);
            for (int left = in.unpackArrayHeader(); left > 0; left--) {
                read.load(in);
            }
        }
        return read;
    }

    @Test
    void eachChannelHasItsOwnNumber() {
        arrivals.note(7, 1);
        write();
        arrivals.note(8, 5);
        write();
        arrivals.note(7, 2);
        write();
        assertThat(List.of(arrivals, recovered())).allSatisfy(each -> {
            assertThat(each.last(7)).isEqualTo(2);
            assertThat(each.last(8)).isEqualTo(5);
            assertThat(each.last(9)).isZero();
        });
    }

    @Test
    void whatAFailedHandlerHasNotedIsUndone() {
        arrivals.note(7, 1);
        write();
        arrivals.note(7, 2);
        arrivals.end(7, NOW);
        arrivals.note(8, 1);
        arrivals.undo();
        assertThat(arrivals.last(7)).isEqualTo(1);
        assertThat(arrivals.last(8)).isZero();
        assertThat(arrivals.change(encoder)).isNull();
        assertThat(arrivals.whole(encoder)).isEqualTo(entries.getFirst());
    }

    @Test
    void aChannelIsForgottenAWhileAfterItsEnd() {
        arrivals.note(7, 3);
        arrivals.note(8, 4);
        arrivals.end(7, NOW);
        write();
        assertThat(arrivals.last(7)).as("a copy of a message may be on its way").isEqualTo(3);
        arrivals.end(8, LATER);
        write();
        assertThat(List.of(arrivals, recovered())).allSatisfy(each -> {
            assertThat(each.last(7)).isZero();
            assertThat(each.last(8)).isEqualTo(4);
            assertThat(encoder.reader(Objects.requireNonNull(each.whole(encoder)))
                            .unpackArrayHeader())
                    .isEqualTo(1);
        });
    }

    @Test
    void aChannelIsForgottenLaterIfThatWasUndone() {
        arrivals.note(7, 3);
        arrivals.note(8, 4);
        arrivals.end(7, NOW);
        write();
        arrivals.end(8, LATER);
        arrivals.undo();
        assertThat(arrivals.last(7)).isEqualTo(3);
        arrivals.end(8, LATER);
        assertThat(arrivals.last(7)).isZero();
    }
}
