package dev.casty.runtime.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class TallyTest {
    private static final TypeOf<String> STRINGS = new TypeOf<>(String.class);
    private static final TypeOf<Thread> THREADS = new TypeOf<>(Thread.class);

    private final Tally tally = new Tally();

    @Test
    void interleavedMessageTypesAreCountedSeparately() {
        for (int i = 0; i < 3; i++) {
            tally.add(STRINGS, Integer.class);
            tally.add(STRINGS, Integer.class);
            tally.add(STRINGS, Long.class);
            tally.add(THREADS, Long.class);
        }

        assertThat(count(String.class, Integer.class)).isEqualTo(6);
        assertThat(count(String.class, Long.class)).isEqualTo(3);
        assertThat(count(Thread.class, Long.class)).isEqualTo(3);
    }

    @Test
    void theSharedTableCountsExactlyUnderContention() throws InterruptedException {
        var common = new Tally.Common();
        var threads = new ArrayList<Thread>();
        for (int i = 0; i < 4; i++) {
            threads.add(Thread.ofPlatform().start(() -> {
                for (int n = 0; n < 20_000; n++) {
                    var next = common.add(STRINGS, Integer.class);
                    assertThat(next).isNull();
                }
            }));
        }
        for (var each : threads) {
            each.join();
        }

        assertThat(common.lines())
                .filteredOn(Objects::nonNull)
                .singleElement()
                .satisfies(line -> assertThat(line.count()).isEqualTo(80_000));
    }

    private long count(Class<?> actor, Class<?> message) {
        return Arrays.stream(tally.lines())
                .filter(Objects::nonNull)
                .filter(each -> each.actor() == actor && each.message() == message)
                .mapToLong(Tally.Line::count)
                .sum();
    }
}
