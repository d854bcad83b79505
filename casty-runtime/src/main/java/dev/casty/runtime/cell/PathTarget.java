package dev.casty.runtime.cell;

import dev.casty.ActorStoppedException;
import dev.casty.ActorSystem;
import dev.casty.SystemEvent;
import dev.casty.runtime.ask.Ask;
import dev.casty.runtime.ask.BlockingAsk;
import dev.casty.runtime.host.Effect;
import dev.casty.runtime.host.HostedPath;
import dev.casty.runtime.host.Watcher;
import dev.casty.runtime.host.Wording;
import dev.casty.runtime.telemetry.ObservedMessage;
import dev.casty.spi.ActorType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An actor of this system that is known by its path alone, because that was read from a journal: whoever has it when something is
 * sent. Equal to others of the same path, and to whoever has it, or had it: so an actor finds in its state who speaks to it.
 *
 * <p>If nobody has it, a parent that has just begun may be about to spawn him. So the parent is asked, which answers between two messages, and what is sent
 * waits for that, in its order.
 */
public final class PathTarget implements HostedPath {
    private static final String NOBODY =
            "nobody has that path now. Who ran before a restart has to be spawned again, under the same name";

    private final Environment environment;
    private final String path;
    private final ActorType<?, ?> type;
    /** Those of the actors on the path, that of the one without a parent first. */
    private final List<String> names;
    /** What waits until a parent has answered; null if nothing does. */
    private volatile @Nullable List<Object> waiting;

    /** Whoever has this path, if he is of this class. */
    public PathTarget(Environment environment, String path, ActorType<?, ?> type) {
        this.environment = environment;
        this.path = path;
        this.type = type;
        names = names(path);
    }

    @Override
    public String path() {
        return path;
    }

    /** Returns the names on the path, that of the top-level actor first. */
    List<String> names() {
        return names;
    }

    @Override
    public boolean hasLastingPath() {
        return names.stream().noneMatch(NamedCell::isRuntimesOwn);
    }

    @Override
    public ActorType<?, ?> actorType() {
        return type;
    }

    @Override
    public ActorSystem system() {
        return environment.system();
    }

    @Override
    public void tell(Object message) {
        Asking.tell(environment, this, message);
    }

    @Override
    public @Nullable Object ask(Object message, @Nullable Duration timeout) {
        return Asking.ask(environment, this, message, timeout);
    }

    @Override
    public <T extends @Nullable Object> CompletableFuture<T> askAsync(Object message, @Nullable Duration timeout) {
        return Asking.askAsync(environment, this, message, timeout);
    }

    @Override
    public void deliver(Object element) {
        var cell = open();
        if (cell != null) {
            cell.deliver(element);
        } else {
            letWait(element);
            find(this::answer);
        }
    }

    private synchronized void letWait(Object element) {
        var all = waiting;
        if (all == null) {
            all = new ArrayList<>();
            waiting = all;
        }
        all.add(element);
    }

    private void answer(@Nullable Cell cell) {
        if (cell == null) {
            takeWaiting().forEach(this::refuse);
        } else {
            deliverWaiting(cell);
        }
    }

    private synchronized List<Object> takeWaiting() {
        var all = waiting;
        waiting = null;
        return all == null ? List.of() : all;
    }

    /** In its order, and whatever the bound: who sent it has gone on, and can't be told that there is no room. */
    private synchronized void deliverWaiting(Cell cell) {
        var all = waiting;
        if (all != null) {
            all.forEach(cell::add);
            waiting = null;
        }
    }

    private void refuse(Object element) {
        if (element instanceof Ask ask) {
            var text = path + " did not handle " + Wording.name(ask.message()) + ": " + NOBODY;
            ask.fail(() -> new ActorStoppedException(text, null, false));
        } else {
            deadLetter(element, NOBODY);
        }
    }

    @Override
    public void deadLetter(Object message, String reason) {
        environment.eventBus().publish(new SystemEvent.DeadLetter(path, ObservedMessage.plain(message), reason));
    }

    @Override
    public @Nullable BlockingAsk waitsIn() {
        var cell = cell();
        return cell == null ? null : cell.waitsIn();
    }

    @Override
    public void whenSafe(Effect effect) {
        var cell = cell();
        if (cell == null) {
            Asking.whenSafe(effect);
        } else {
            cell.whenSafe(effect);
        }
    }

    @Override
    public void addWatcher(Watcher watcher) {
        find(cell -> {
            if (cell == null) {
                watcher.watchedStopped(this);
            } else {
                cell.addWatcher(watcher);
            }
        });
    }

    @Override
    public void removeWatcher(Watcher watcher) {
        find(cell -> {
            if (cell != null) {
                cell.removeWatcher(watcher);
            }
        });
    }

    @Override
    public boolean hasTop() {
        return environment.topLevel(names.getFirst()) != null;
    }

    @Override
    public void requestStop() {
        find(PathTarget::stop);
    }

    private static void stop(@Nullable Cell cell) {
        if (cell != null) {
            cell.requestStop();
        }
    }

    boolean isChildOf(Cell parent) {
        var above = parent.path() + "/";
        return environment == parent.environment() && path.startsWith(above) && path.indexOf('/', above.length()) < 0;
    }

    @Override
    public @Nullable Cell open() {
        var cell = cell();
        if (cell != null && waiting != null) {
            deliverWaiting(cell);
        }
        return cell;
    }

    /** Who has the path; null if nobody does, or his parent has not spawned him yet. Any thread. */
    @Nullable
    Cell cell() {
        var cell = environment.topLevel(names.getFirst());
        for (var name : names.subList(1, names.size())) {
            cell = cell == null ? null : cell.child(name);
        }
        return ofType(cell);
    }

    private @Nullable Cell ofType(@Nullable Cell cell) {
        return cell != null && cell.type().standsFor() == type ? cell : null;
    }

    /** Who has the path; null if nobody does. Tells so on any thread, now or soon. */
    private void find(Consumer<@Nullable Cell> found) {
        var top = environment.topLevel(names.getFirst());
        if (top == null) {
            environment.bringBack(path, back -> findBelow(back, found));
        } else {
            findBelow(top, found);
        }
    }

    private void findBelow(@Nullable Cell top, Consumer<@Nullable Cell> found) {
        if (top == null) {
            found.accept(null);
        } else {
            top.find(names.subList(1, names.size()), cell -> found.accept(ofType(cell)));
        }
    }

    private static List<String> names(String path) {
        // That one has a slash in its name if it is clustered, and before it if it is not.
        int end = path.indexOf('/', path.indexOf('/') + 1);
        var top = end < 0 ? path : path.substring(0, end);
        var names = new ArrayList<String>();
        names.add(top.startsWith("/") ? top.substring(1) : top);
        if (end >= 0) {
            names.addAll(List.of(path.substring(end + 1).split("/", -1)));
        }
        return List.copyOf(names);
    }

    /** Whether this actor has the path, or had it. */
    boolean leadsTo(Cell cell) {
        return environment == cell.environment()
                && type == cell.type().standsFor()
                && cell.hasLastingPath()
                && path.equals(cell.path());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Cell cell
                ? leadsTo(cell)
                : other instanceof PathTarget that
                        && environment == that.environment
                        && type == that.type
                        && path.equals(that.path);
    }

    @Override
    public int hashCode() {
        return names.hashCode();
    }
}
