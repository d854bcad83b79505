package dev.casty.postgres.readmodel;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IterationOrderTest {
    @ParameterizedTest
    @CsvSource({
        "float8, 0.6, 0.6000000000000001, true",
        "float8, 1e+20, 1.0000000000000002E20, true",
        "float8, 0, 5.5E-17, true",
        "float8, 100, 100.01, false",
        "float8, Infinity, 1.0, false",
        "float8, NaN, 1.0, false",
        "text, red blue, blue red, true",
        "text, aab, abb, false",
        "text, , red, false",
        "int8, 12, 21, false"
    })
    void onlyRoundingAndPermutationsAreExplained(
            String type, @Nullable String stored, String computed, boolean expected) {
        assertThat(IterationOrder.explains(type, stored, computed)).isEqualTo(expected);
    }
}
