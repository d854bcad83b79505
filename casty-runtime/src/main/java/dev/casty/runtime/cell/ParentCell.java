package dev.casty.runtime.cell;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.spi.GeneratedRef;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The layer of a cell that makes its actor's children, and finds them. */
abstract class ParentCell extends WatchingCell {
    ParentCell(Environment environment, @Nullable Cell parent, @Nullable String name, ActorSpec<?> spec) {
        super(environment, parent, name, spec);
    }

    @Override
    public <C extends ActorRef> C actor(String name, ActorSpec<C> spec) {
        SpawnRules.checkName(name);
        checkChild(spec);
        SpawnRules.checkSpec(spec, hasLastingPath(), path(), environment());
        checkAlive("actor");
        var existing = family().named(name);
        if (existing != null && existing.isPlaceholder()) {
            existing.requestStop();
        }
        return existing != null && !existing.endsSoon()
                ? SpawnRules.refOf(existing, spec)
                : spawn(name, spec, existing);
    }

    @Override
    public <C extends ActorRef> C actor(ActorSpec<C> spec) {
        checkChild(spec);
        SpawnRules.checkSpec(spec, false, path(), environment());
        checkAlive("actor");
        return spawn(null, spec, null);
    }

    private static void checkChild(ActorSpec<?> spec) {
        if (Objects.requireNonNull(spec, "spec").scope() != null) {
            throw new IllegalArgumentException(
                    "a child lives with its parent: spawn " + spec.type().name()
                            + " with ctx.system().actor(name, spec), or without its scope " + spec.scope());
        }
        if (spec.passivateAfter().isPresent()) {
            throw new IllegalArgumentException("a child stays in memory while its parent does: spawn "
                    + spec.type().name() + " with ctx.system().actor(name, spec), or leave passivateAfter out");
        }
    }

    private <C extends ActorRef> C spawn(@Nullable String name, ActorSpec<C> spec, @Nullable Cell before) {
        var child = new Cell(environment(), self(), name, spec);
        addChild(child, before);
        return SpawnRules.refOf(child, spec);
    }

    /** Adds a child, which starts once its predecessor of the same name has stopped. */
    final void addChild(Cell child, @Nullable Cell before) {
        family().add(child);
        if (before == null) {
            child.launch();
        } else {
            child.startAfter(before);
        }
    }

    @Override
    public void stopChild(ActorRef child) {
        checkOwnThread("stop");
        switch (GeneratedRef.of(child).target()) {
            case Cell cell when cell.isChildOf(this) -> cell.requestStop();
            case PathTarget known when known.isChildOf(self()) -> known.requestStop();
            default ->
                throw new IllegalArgumentException(child + " is no child of " + path()
                        + "; ctx.stop(child) stops only those," + " ctx.system().stop(ref) any actor");
        }
    }

    @Override
    public List<ActorRef> children() {
        checkOwnThread("children");
        return livingChildren().stream()
                .filter(each -> !each.isPlaceholder())
                .map(LivingCell::ref)
                .toList();
    }

    // ---- any thread

    /** Shows the children to another thread, while they come and go. */
    public void visitChildren(Consumer<Cell> visitor) {
        var all = extrasIfAny();
        var children = all == null ? null : all.children;
        if (children != null) {
            children.all().forEach(visitor);
        }
    }

    /** Its child of this name; null if there is none. Any thread. */
    @Nullable
    Cell child(String name) {
        var all = extrasIfAny();
        var children = all == null ? null : all.children;
        return children == null ? null : children.named(name);
    }

    /**
     * Looks for whoever is found by these names, below this actor; it is this one, if there are none. {@code found} is told, or told null, on
     * any thread, now or soon. Any thread.
     */
    void find(List<String> names, Consumer<@Nullable Cell> found) {
        if (names.isEmpty()) {
            found.accept(self());
            return;
        }
        var child = child(names.getFirst());
        if (child != null) {
            child.find(names.subList(1, names.size()), found);
        } else if (isOnOwnThread()) {
            found.accept(null);
        } else {
            // One that has just begun may be about to spawn it.
            tellSystem(new SystemMessage.Find(names, found));
        }
    }
}
