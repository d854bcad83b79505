package dev.casty.runtime.durable.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReleaseTest {
    /** A leading minus sign marks a retired step. */
    private static Release release(String steps) {
        return Release.parse(Stream.of(steps.split(" "))
                .map(each -> (each.startsWith("-") ? "@retired " + each.substring(1) : "@step " + each) + " Trip")
                .toList());
    }

    @Test
    void aRetiredStepIsKnownButNotRequired() {
        assertThat(release("a").lacksStepsOf(release("a b"), "Trip")).isTrue();
        assertThat(release("a -b").lacksStepsOf(release("a b"), "Trip")).isFalse();
        assertThat(release("a").lacksStepsOf(release("a -b"), "Trip")).isFalse();
    }

    @Test
    void twoReleasesNeverWaitForEachOther() {
        assertThat(release("a b").lacksStepsOf(release("a c"), "Trip")).isFalse();
    }

    @Test
    void aClassWithoutAnnouncedStepsLacksNone() {
        var older = Release.parse(List.of("Trip", "B?cher"));

        assertThat(older.has("B\u00fccher")).isTrue();
        assertThat(older.lacksStepsOf(release("a"), "Trip")).isFalse();
    }
}
