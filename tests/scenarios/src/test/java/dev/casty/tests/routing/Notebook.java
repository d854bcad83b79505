package dev.casty.tests.routing;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.util.ArrayList;
import java.util.List;

/** Records numbers in the order in which they arrive. */
@Actor
@Durable
@Keyed(value = "notebook", idle = "1h")
final class Notebook {
    record Write(int number) {}

    record Read() {}

    record Where() {}

    /** Blocks the handler for a second. */
    record Nap() {}

    record Stop() {}

    /** Writes -1 when the other notebook stops. */
    record Watch(long other) {}

    List<Integer> numbers = new ArrayList<>();

    Notebook(long id) {}

    @On
    void write(Write order) {
        numbers.add(order.number());
    }

    @On
    List<Integer> read(Read query) {
        return List.copyOf(numbers);
    }

    @On
    String where(Where query, NotebookContext ctx) {
        return ctx.system().name();
    }

    @On
    void nap(Nap order, NotebookContext ctx) {
        ctx.system().actor("pillow", PillowRef.spec()).ask(new Pillow.Sleep());
    }

    @On
    void stop(Stop order, NotebookContext ctx) {
        ctx.stop();
    }

    @On
    void watch(Watch order, NotebookContext ctx) {
        ctx.watch(NotebookRef.of(ctx, order.other()), new Write(-1));
    }
}
