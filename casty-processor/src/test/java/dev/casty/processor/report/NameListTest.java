package dev.casty.processor.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class NameListTest {
    @Test
    void itemsAreEnumeratedAsInASentence() {
        assertThat(NameList.format(List.of("A"))).isEqualTo("A");
        assertThat(NameList.format(List.of("A", "B"))).isEqualTo("A and B");
        assertThat(NameList.format(List.of("A", "B", "C"))).isEqualTo("A, B and C");
    }

    @Test
    void itemsAfterTheFifthAreOnlyCounted() {
        assertThat(NameList.format(List.of("A", "B", "C", "D", "E", "F", "G"))).isEqualTo("A, B, C, D, E and 2 more");
    }
}
