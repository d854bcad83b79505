package dev.casty.runtime.cell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.annotation.MultiChildStrategy;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ChildrenTest {
    private final Cell parent = IdleCells.anonymous();
    private final Children children = Children.of(parent);
    private final Cell a = IdleCells.anonymous();
    private final Cell b = IdleCells.anonymous();
    private final Cell c = IdleCells.anonymous();

    @Test
    void childrenAreListedInInsertionOrder() {
        assertThat(Children.list(parent)).isEmpty();
        assertThat(children.isEmpty()).isTrue();

        addAll();

        assertThat(Children.list(parent)).containsExactly(a, b, c);
        assertThat(children.isEmpty()).isFalse();
    }

    @Test
    void theFirstChildCanBeRemoved() {
        addAll();

        children.remove(a);

        assertThat(Children.list(parent)).containsExactly(b, c);
        assertThat(children.contains(a)).isFalse();
        assertThat(children.contains(b)).isTrue();
    }

    @Test
    void aChildCanBeAppendedAfterTheLastOneWasRemoved() {
        addAll();

        children.remove(c);
        assertThat(Children.list(parent)).containsExactly(a, b);
        children.add(c);

        assertThat(Children.list(parent)).containsExactly(a, b, c);
    }

    @Test
    void aMiddleChildCanBeRemovedAndAppendedAgain() {
        addAll();

        children.remove(b);
        assertThat(Children.list(parent)).containsExactly(a, c);
        assertThat(children.contains(b)).isFalse();
        children.add(b);

        assertThat(Children.list(parent)).containsExactly(a, c, b);
    }

    @Test
    void theOnlyChildCanBeRemoved() {
        children.add(a);
        assertThat(children.contains(a)).isTrue();

        children.remove(a);

        assertThat(children.isEmpty()).isTrue();
        assertThat(children.contains(a)).isFalse();
        children.add(b);
        assertThat(Children.list(parent)).containsExactly(b);
    }

    @Test
    void restForOneAffectsTheFailedChildAndItsYoungerSiblings() {
        addAll();

        assertThat(restFrom(a)).containsExactly(a, b, c);
        assertThat(restFrom(b)).containsExactly(b, c);
        assertThat(restFrom(c)).containsExactly(c);
        children.remove(b);
        assertThat(restFrom(a)).containsExactly(a, c);
    }

    @Test
    void aRemovedChildDoesNotRetainItsSiblings() {
        addAll();

        children.remove(b);

        assertThat(restFrom(b)).containsExactly(b);
        assertThat(b.previousSibling).isNull();
    }

    @Test
    void randomAdditionsAndRemovalsPreserveTheOrder() {
        var random = new SplittableRandom(11);
        var expected = new ArrayList<Cell>();
        for (int i = 0; i < 5_000; i++) {
            if (expected.isEmpty() || random.nextInt(100) < 51) {
                var cell = IdleCells.anonymous();
                children.add(cell);
                expected.add(cell);
            } else {
                children.remove(expected.remove(random.nextInt(expected.size())));
            }
        }

        assertThat(Children.list(parent)).containsExactlyElementsOf(expected);
        for (var cell : List.copyOf(expected)) {
            assertThat(children.contains(cell)).isTrue();
            children.remove(cell);
        }
        assertThat(children.isEmpty()).isTrue();
    }

    private void addAll() {
        children.add(a);
        children.add(b);
        children.add(c);
    }

    private List<Cell> restFrom(Cell child) {
        return children.affectedBy(child, MultiChildStrategy.REST_FOR_ONE);
    }
}
