package dev.casty.postgres.journal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JournalMetricsTest {
    @Test
    void aSizeThatWasNotMeasuredIsNotZero() {
        assertThat(new JournalMetrics().figures())
                .filteredOn(each -> each.measure().name().equals("casty.journal.size"))
                .singleElement()
                .satisfies(each -> assertThat(each.value()).isNaN());
    }
}
