package dev.casty.runtime.cell;

import dev.casty.runtime.host.Effect;
import dev.casty.runtime.host.ForwardingAddress;
import dev.casty.runtime.host.PendingAsk;
import dev.casty.runtime.host.Watcher;
import org.jspecify.annotations.Nullable;

/** Forwards the messages of a {@linkplain Reactivation reactivated} cell to the cell that a spawn has replaced it with. */
record Successor(Cell cell) implements ForwardingAddress {
    @Override
    public void forward(Object element) {
        cell.add(element);
    }

    @Override
    public String path() {
        return cell.path();
    }

    @Override
    public void deliver(Object element) {
        cell.deliver(element);
    }

    @Override
    public void deadLetter(Object message, String reason) {
        cell.deadLetter(message, reason);
    }

    @Override
    public @Nullable PendingAsk waitsIn() {
        return cell.waitsIn();
    }

    @Override
    public void whenSafe(Effect effect) {
        cell.whenOwnIsSafe(effect);
    }

    @Override
    public void addWatcher(Watcher watcher) {
        cell.addWatcher(watcher);
    }

    @Override
    public void removeWatcher(Watcher watcher) {
        cell.removeWatcher(watcher);
    }
}
