package dev.casty.runtime.cell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.annotation.MultiChildStrategy;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ChildrenTest {
    private final Cell parent = IdleCells.nameless();
    private final Children children = Children.of(parent);
    private final Cell a = IdleCells.nameless();
    private final Cell b = IdleCells.nameless();
    private final Cell c = IdleCells.nameless();

    @Test
    void theyAreInTheOrderInWhichTheyWereAdded() {
        assertThat(Children.list(parent)).isEmpty();
        assertThat(children.isEmpty()).isTrue();

        addAll();

        assertThat(Children.list(parent)).containsExactly(a, b, c);
        assertThat(children.isEmpty()).isFalse();
    }

    @Test
    void theFirstMayLeave() {
        addAll();

        children.remove(a);

        assertThat(Children.list(parent)).containsExactly(b, c);
        assertThat(children.contains(a)).isFalse();
        assertThat(children.contains(b)).isTrue();
    }

    @Test
    void theLastMayLeaveAndTheNextIsAddedBehindTheOneBeforeIt() {
        addAll();

        children.remove(c);
        assertThat(Children.list(parent)).containsExactly(a, b);
        children.add(c);

        assertThat(Children.list(parent)).containsExactly(a, b, c);
    }

    @Test
    void oneInTheMiddleMayLeaveAndComeBackAsTheLast() {
        addAll();

        children.remove(b);
        assertThat(Children.list(parent)).containsExactly(a, c);
        assertThat(children.contains(b)).isFalse();
        children.add(b);

        assertThat(Children.list(parent)).containsExactly(a, c, b);
    }

    @Test
    void theOnlyOneMayLeave() {
        children.add(a);
        assertThat(children.contains(a)).isTrue();

        children.remove(a);

        assertThat(children.isEmpty()).isTrue();
        assertThat(children.contains(a)).isFalse();
        children.add(b);
        assertThat(Children.list(parent)).containsExactly(b);
    }

    @Test
    void fromOneOnAreThatOneAndThoseAddedAfterIt() {
        addAll();

        assertThat(restFrom(a)).containsExactly(a, b, c);
        assertThat(restFrom(b)).containsExactly(b, c);
        assertThat(restFrom(c)).containsExactly(c);
        children.remove(b);
        assertThat(restFrom(a)).containsExactly(a, c);
    }

    @Test
    void whoHasLeftHoldsNoOther() {
        addAll();

        children.remove(b);

        assertThat(restFrom(b)).containsExactly(b);
        assertThat(b.previousSibling).isNull();
    }

    @Test
    void anyMixOfComingAndGoingKeepsTheOrder() {
        var random = new SplittableRandom(11);
        var expected = new ArrayList<Cell>();
        for (int i = 0; i < 5_000; i++) {
            if (expected.isEmpty() || random.nextInt(100) < 51) {
                var cell = IdleCells.nameless();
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
