package dev.casty.runtime.system;

import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.cell.Cell;
import dev.casty.runtime.cell.TopLevelActors;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Detects actors whose handler has called {@code System.exit}, so that shutdown doesn't wait for them. That call blocks
 * while the JVM's shutdown hooks run, and one of those hooks may be closing the system.
 */
final class ExitingActors {
    /** Each check takes a stack trace of every running handler. */
    private static final long CHECK_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Platform platform;
    private List<String> paths = List.of();
    private long nextCheck;

    ExitingActors(Platform platform) {
        this.platform = platform;
        nextCheck = platform.clock().nanoTime();
    }

    /** Returns the top-level actors that can stop, because neither they nor their descendants are exiting. */
    List<Cell> without(List<Cell> topLevel) {
        refresh();
        return paths.isEmpty()
                ? topLevel
                : topLevel.stream()
                        .filter(each -> !containsExiting(each.path()))
                        .toList();
    }

    /** Whether only exiting actors and their ancestors are left. */
    boolean areOnlyOnesLeft(TopLevelActors actors) {
        refresh();
        return !paths.isEmpty() && actors.all().stream().allMatch(each -> containsExiting(each.path()));
    }

    /** Whether more actors are exiting than at the previous check. */
    boolean hasNew() {
        int before = paths.size();
        refresh();
        return paths.size() > before;
    }

    private boolean containsExiting(String topLevel) {
        return paths.stream().anyMatch(each -> each.equals(topLevel) || each.startsWith(topLevel + "/"));
    }

    private void refresh() {
        long now = platform.clock().nanoTime();
        if (now - nextCheck >= 0) {
            nextCheck = now + CHECK_INTERVAL_NANOS;
            paths = platform.dispatcher().exiting().stream()
                    .filter(Cell.class::isInstance)
                    .map(each -> ((Cell) each).path())
                    .toList();
        }
    }
}
