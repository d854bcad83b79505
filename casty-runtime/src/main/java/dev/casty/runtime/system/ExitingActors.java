package dev.casty.runtime.system;

import dev.casty.runtime.cell.Cell;
import dev.casty.runtime.cell.TopLevelActors;
import dev.casty.runtime.host.Seams;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Detects actors whose handler has called {@code System.exit}, so that shutdown doesn't wait for them. That call blocks
 * while the JVM's shutdown hooks run, and one of those hooks may be closing the system.
 */
final class ExitingActors {
    /** Each check takes a stack trace of every running handler. */
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Seams seams;
    private List<String> paths = List.of();
    private long nextLook;

    ExitingActors(Seams seams) {
        this.seams = seams;
        nextLook = seams.clock().nanoTime();
    }

    /** Returns the top-level actors that can stop, because neither they nor their descendants are exiting. */
    List<Cell> without(List<Cell> topLevel) {
        look();
        return paths.isEmpty()
                ? topLevel
                : topLevel.stream().filter(each -> !holds(each.path())).toList();
    }

    /** Whether only exiting actors and their ancestors are left. */
    boolean areAllOf(TopLevelActors actors) {
        look();
        return !paths.isEmpty() && actors.all().stream().allMatch(each -> holds(each.path()));
    }

    /** Whether more actors are exiting than at the previous check. */
    boolean hasNew() {
        int before = paths.size();
        look();
        return paths.size() > before;
    }

    private boolean holds(String topLevel) {
        return paths.stream().anyMatch(each -> each.equals(topLevel) || each.startsWith(topLevel + "/"));
    }

    private void look() {
        long now = seams.clock().nanoTime();
        if (now - nextLook >= 0) {
            nextLook = now + LOOK_NANOS;
            paths = seams.dispatcher().exiting().stream()
                    .filter(Cell.class::isInstance)
                    .map(each -> ((Cell) each).path())
                    .toList();
        }
    }
}
