package dev.casty.runtime.actor.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class MessageCounterTableTest {
    private static final StubActorType<String> STRINGS = new StubActorType<>(String.class);
    private static final StubActorType<Thread> THREADS = new StubActorType<>(Thread.class);

    private final MessageCounterTable table = new MessageCounterTable();

    @Test
    void interleavedMessageTypesAreCountedSeparately() {
        for (int i = 0; i < 3; i++) {
            table.add(STRINGS, 1);
            table.add(STRINGS, 1);
            table.add(STRINGS, 1L);
            table.add(THREADS, 1L);
        }

        assertThat(count(String.class, Integer.class)).isEqualTo(6);
        assertThat(count(String.class, Long.class)).isEqualTo(3);
        assertThat(count(Thread.class, Long.class)).isEqualTo(3);
    }

    @Test
    void theSharedTableCountsExactlyUnderContention() throws InterruptedException {
        var common = new MessageCounterTable.Shared();
        var threads = new ArrayList<Thread>();
        for (int i = 0; i < 4; i++) {
            threads.add(Thread.ofPlatform().start(() -> {
                for (int n = 0; n < 20_000; n++) {
                    var next = common.add(STRINGS, 1);
                    assertThat(next).isNull();
                }
            }));
        }
        for (var each : threads) {
            each.join();
        }

        assertThat(common.counters())
                .filteredOn(Objects::nonNull)
                .singleElement()
                .satisfies(line -> assertThat(line.count()).isEqualTo(80_000));
    }

    private long count(Class<?> actor, Class<?> message) {
        return Arrays.stream(table.counters())
                .filter(Objects::nonNull)
                .filter(each -> each.actor() == actor && each.message() == message)
                .mapToLong(MessageCounterTable.Counter::count)
                .sum();
    }
}
