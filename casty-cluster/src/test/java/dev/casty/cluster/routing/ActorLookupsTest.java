package dev.casty.cluster.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.simulated.LinkedNode;
import dev.casty.cluster.simulated.VirtualScheduler;
import dev.casty.cluster.wire.Primitives;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ActorLookupsTest {
    private static final long SECOND = 1_000_000_000;

    private final VirtualScheduler agenda = new VirtualScheduler();
    private final LinkedNode here = LinkedNode.first(agenda);
    private final LinkedNode there = here.another();
    private final NamedTarget target = TestTargets.named("cart", here, this::locate, 0);
    private final ActorLookups<String> searches = new ActorLookups<>(
            TestTargets.context(here, this::locate, SECOND), 10 * SECOND, (wanted, spec, encoded) -> ask());
    private final List<Long> questions = new ArrayList<>();
    private int unanswered;

    private void locate(NamedTarget wanted) {
        searches.locate(wanted);
    }

    private void ask() {
        searches.ask(target, "there", here.to(there), ItemKind.LOCATE, out -> {}, () -> {
            unanswered++;
            searches.retry(target);
        });
    }

    @BeforeEach
    void sendSomething() {
        there.onItem((from, item) -> {
            assertThat(item.readByte()).isEqualTo((byte) ItemKind.LOCATE);
            questions.add(Primitives.readVarint(item));
            assertThat(Primitives.readString(item, 100)).isEqualTo("cart");
        });
        target.deliver("a message");
        agenda.runUntil(SECOND / 2);
    }

    @Test
    void aRequestIsAnsweredOnlyOnceAndOnlyByTheQueriedNode() {
        assertThat(questions).hasSize(1);
        assertThat(searches.answered(questions.getFirst(), "elsewhere")).isNull();
        assertThat(searches.answered(questions.getFirst(), "there").target()).isSameAs(target);
        assertThat(searches.answered(questions.getFirst(), "there")).isNull();
        agenda.runUntil(5 * SECOND);

        assertThat(unanswered).isZero();
    }

    @Test
    void anUnansweredRequestIsRetriedUntilTheLookupTimesOut() {
        agenda.runUntil(5 * SECOND);
        assertThat(unanswered).isEqualTo(questions.size() - 1).isBetween(3, 5);
        assertThat(searches.isEmpty()).isFalse();

        agenda.runUntil(60 * SECOND);
        assertThat(questions).hasSizeLessThan(12);
        assertThat(searches.retry(target)).isFalse();
    }

    @Test
    void theRequestsToAFailedNodeAreReturnedOnce() {
        assertThat(searches.failed("elsewhere")).isEmpty();
        assertThat(searches.failed("there"))
                .singleElement()
                .satisfies(each -> assertThat(each.target()).isSameAs(target));
        assertThat(searches.failed("there")).isEmpty();
    }
}
