package dev.casty.tests.sharing;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.StableName;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/** Has one list that its handlers share with other code, and one that they keep to themselves. */
@Actor
@Durable
@Keyed("notebook")
final class Notebook {
    record Adopt(List<String> lines) {}

    record ClearIf(boolean isWanted) {}

    record Add(String line) {}

    record AddAndRefuse(String line) {}

    record AddThrough(List<String> lines, String line) {}

    record Holds(List<String> lines) {}

    record Lend() {}

    record Read() {}

    record RestartOwn() {}

    record KeepOwn() {}

    record AddToKept(String line) {}

    record ReadOwn() {}

    record GetWrapped() {}

    record Wrapped(boolean own, boolean shared) {}

    private static final AtomicReference<List<String>> KEPT = new AtomicReference<>(List.of());

    // The stable names are swapped, so that taking one for the name of a Java field gives the wrong verdict.
    @StableName("own")
    List<String> shared = new ArrayList<>();

    @StableName("shared")
    List<String> own = new ArrayList<>();

    Notebook(String name) {}

    @On
    void adopt(Adopt order) {
        shared = order.lines();
    }

    @On
    void clearIf(ClearIf order) {
        if (order.isWanted()) {
            shared = new ArrayList<>();
        }
    }

    @On
    void add(Add order) {
        shared.add(order.line());
    }

    @On
    void addAndRefuse(AddAndRefuse order, NotebookContext ctx) {
        shared.add(order.line());
        ctx.refuse(new IllegalStateException("refused"));
    }

    @On
    void addThrough(AddThrough order) {
        order.lines().add(order.line());
    }

    @On
    boolean holds(Holds query) {
        return shared == query.lines();
    }

    @On
    List<String> lend(Lend query) {
        return own;
    }

    @On
    List<String> read(Read query) {
        return List.copyOf(shared);
    }

    @On
    void restartOwn(RestartOwn order, NotebookContext ctx) {
        own = new ArrayList<>(SharedCollectionsTest.LINES);
        ctx.pipeToSelf(
                CompletableFuture.completedFuture("started"),
                (self, line) -> self.send(new Holds(own)),
                (self, failure) -> {});
    }

    @On
    void keepOwn(KeepOwn order) {
        KEPT.set(own);
    }

    @On
    void addToKept(AddToKept order) {
        KEPT.get().add(order.line());
    }

    @On
    List<String> readOwn(ReadOwn query) {
        return List.copyOf(own);
    }

    @On
    Wrapped wrapped(GetWrapped query) {
        return new Wrapped(own.getClass() != ArrayList.class, shared.getClass() != ArrayList.class);
    }
}
