package su;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.util.List;

/** Generic sealed types whose parameters are forwarded, omitted, fixed, bounded or wildcards. */
@Actor
@Durable
final class Clerk {
    sealed interface Maybe<T> permits Some, None {}

    record Some<T>(T value) implements Maybe<T> {}

    record None() implements Maybe<Void> {}

    sealed interface Tree<T> permits Leaf, Node, Sorted {}

    record Leaf<T>(T value) implements Tree<T> {}

    record Node<T, U>(Tree<T> left, Tree<T> right) implements Tree<T> {}

    record Sorted<T extends Comparable<T>>(int size) implements Tree<T> {}

    sealed interface Amount<T extends Number> permits Pieces, Weight, Sum {}

    record Pieces(int count) implements Amount<Integer> {}

    record Weight(double kilos) implements Amount<Double> {}

    record Sum<T extends Number>(Amount<T> left, Amount<T> right) implements Amount<T> {}

    sealed interface Plain permits Tagged {}

    record Tagged<T>(int tag) implements Plain {}

    record Point(int x, int y) {}

    record Rows<T>(List<T> rows) {}

    record Ask(Maybe<String> what, Amount<?> amount) {}

    record Look(Maybe<?> what) {}

    Maybe<String> name = new Some<>("");
    Maybe<Maybe<Point>> point = new Some<>(new Some<>(new Point(0, 0)));
    Tree<String> names = new Leaf<>("");
    Tree<Point> points = new Leaf<>(new Point(0, 0));
    Amount<?> any = new Pieces(1);
    Amount<Integer> pieces = new Pieces(1);
    Amount<? extends Integer> few = new Pieces(1);
    Amount<? super Integer> many = new Pieces(1);
    List<? extends Amount<?>> amounts = List.of();
    Rows<? extends Plain> rows = new Rows<>(List.of(new Tagged<>(1)));
    Plain plain = new Tagged<String>(1);

    @On
    Maybe<String> ask(Ask ask) {
        return ask.what();
    }

    @On
    Tree<?> look(Look look) {
        return names;
    }
}
