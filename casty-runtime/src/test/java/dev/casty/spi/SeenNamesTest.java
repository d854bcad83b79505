package dev.casty.spi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SeenNamesTest {
    @Test
    void aNameIsNewOnlyOnceWhileTheTableGrows() {
        var seen = new SeenNames(SeenNames.MAX_NAMES);
        var names = IntStream.range(0, 5_000).mapToObj(each -> "saver-" + each).toList();

        assertThat(names).allMatch(seen::add).noneMatch(seen::add);
    }

    @Test
    void onlyANewNameExceedsTheLimit() {
        var seen = new SeenNames(2);
        seen.add("a");
        seen.add("b");

        assertThat(seen.add("a")).isFalse();
        assertThatThrownBy(() -> seen.add("c")).hasMessageContaining("a sorted stream must have at most 2 rows");
    }
}
