package dev.casty;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SharedProvisionsTest {
    private static final Requirement<Object> REQUIREMENT = new Requirement<>("Cart", "prices", Object.class, "", false);

    private static boolean isSharedAfter(Object... results) {
        var next = Stream.of(results).iterator();
        var provisions = Provisions.none().with(requirement -> next.next());
        while (next.hasNext()) {
            var _ = provisions.get(REQUIREMENT);
        }
        return provisions.isShared(REQUIREMENT);
    }

    @Test
    void aSingletonOrAValueIsSharedOnceItHasBeenProvidedTwice() {
        var singleton = new Object();

        assertThat(isSharedAfter(singleton)).isFalse();
        assertThat(isSharedAfter(singleton, singleton)).isTrue();
        assertThat(isSharedAfter("x".repeat(2), "x".repeat(2))).isTrue();
    }

    @Test
    void equalMutableObjectsAreNotShared() {
        List<String> last = new ArrayList<>();

        assertThat(isSharedAfter(new ArrayList<String>(), last, last)).isFalse();
    }
}
