package dev.casty.tests.transactions.contention;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SerialOrderTest {
    /** Each operation has its start, its end and its accesses. */
    private static void check(String history) {
        SerialOrder.check(Stream.of(history.split("; "))
                .map(each -> each.split(" ", -1))
                .map(words -> new SerialOrder.Operation(
                        "",
                        Long.parseLong(words[0]),
                        Long.parseLong(words[1]),
                        Stream.of(words).skip(2).map(Access::parse).toList()))
                .toList());
    }

    @Test
    void concurrentOperationsMayTakeEffectInAnyOrder() {
        check("1 9 0/1/5/2; 2 8 0/0/0/5 1/0/0/-5; 3 7 1/0/0/0; 10 11 0/2/7/0 1/1/-5/0");
    }

    @ParameterizedTest
    @CsvSource({
        "a stale read, 1 2 0/0/0/5; 3 4 0/0/0/0",
        "a dirty read, 1 9 0/0/0/5; 2 8 0/1/6/0",
        "a lost update, 1 9 0/0/0/5; 2 8 0/0/0/6",
        "a part of a transfer, 1 9 0/0/0/5 1/0/0/-5; 2 8 0/1/5/0 1/0/0/0",
        "write skew, 1 9 0/0/0/0 1/0/0/5; 2 8 0/0/0/5 1/0/0/0",
        "an order against real time, 1 9 0/0/0/0 1/1/5/0; 2 3 0/0/0/5; 4 5 1/0/0/5"
    })
    void anAnomalyIsRejected(String anomaly, String history) {
        assertThatThrownBy(() -> check(history), anomaly).hasMessageContaining("not strictly serializable");
    }
}
