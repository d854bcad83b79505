package dev.casty.runtime.cell;

import dev.casty.ActorStoppedException;
import dev.casty.ActorSystem;
import dev.casty.SystemEvent;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.RuntimeRequest;
import dev.casty.runtime.actor.host.Barrier;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.host.HostedPath;
import dev.casty.runtime.actor.host.MessageWait;
import dev.casty.runtime.actor.host.WaitEdge;
import dev.casty.runtime.actor.host.Watcher;
import dev.casty.runtime.actor.send.Sending;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.spi.ActorType;
import dev.casty.spi.KeyType;
import dev.casty.spi.OnceKey;
import dev.casty.spi.Target;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The target of a local ref that was read from a journal, which identifies an actor only by its path. Each message goes
 * to the actor that has the path at that time. The target equals any current or former cell with that path, so an actor
 * can find a sender's ref in its state.
 *
 * <p>If no actor has the path, a parent that has just started may be about to spawn it. The lookup is therefore
 * repeated on the parent's thread, and messages are buffered in order until then.
 */
public final class PathTarget implements HostedPath {
    private static final String NO_ACTOR =
            "no actor has that path; after a system restart, an actor must be spawned again under the same name";

    private final Environment environment;
    private final ActorType<?, ?> type;
    private final List<String> names;
    private final boolean isKeyed;
    /** Built on first use for a key, because sending to an active actor needs only its name. A race is harmless. */
    private @Nullable String path;

    /** The messages that wait for a lookup, or null if there are none. */
    private volatile @Nullable List<Object> buffered;

    /** Creates a target for the actor with this path and type. */
    public PathTarget(Environment environment, String path, ActorType<?, ?> type) {
        this(environment, path, type, names(path), isKey(environment, path, type));
    }

    private PathTarget(
            Environment environment, @Nullable String path, ActorType<?, ?> type, List<String> names, boolean isKeyed) {
        this.environment = environment;
        this.path = path;
        this.type = type;
        this.names = names;
        this.isKeyed = isKeyed;
    }

    /** Creates the target of a keyed actor, which activates the actor if it is not in memory. */
    public static PathTarget ofKey(Environment environment, String name, ActorType<?, ?> type) {
        return new PathTarget(environment, null, type, List.of(name), true);
    }

    /** Returns the target of a keyed class's own ref, which outlasts the cell if its name is a key. */
    public static Target ofOwnRef(Cell cell) {
        return cell.isNamed() && isKey(cell.environment(), cell.path(), cell.type())
                ? ofKey(cell.environment(), cell.name(), cell.type())
                : cell;
    }

    private static boolean isKey(Environment environment, String path, ActorType<?, ?> type) {
        return type.key() != null
                && environment.activatesKeys()
                && path.startsWith("/")
                && KeyType.isKey(type, path.substring(1));
    }

    @Override
    public boolean isKeyed() {
        return isKeyed;
    }

    @Override
    public ActorType<?, ?> knownType() {
        return type;
    }

    @Override
    public boolean isDurable() {
        return type.standsFor().durable();
    }

    @Override
    public String path() {
        var known = path;
        if (known == null) {
            known = "/" + names.getFirst();
            path = known;
        }
        return known;
    }

    /** Returns the names on the path, starting with the top-level actor's. */
    public List<String> names() {
        return names;
    }

    @Override
    public boolean hasLastingPath() {
        return names.stream().noneMatch(NamedCell::isGenerated);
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
        Sending.tell(environment, this, message);
    }

    @Override
    public @Nullable Object ask(Object message, @Nullable Duration timeout) {
        // The retries of a once request must follow the name.
        var cell = isKeyed && !(message instanceof OnceKey.Request) ? cell() : null;
        return Sending.ask(environment, cell == null ? this : cell, message, timeout);
    }

    @Override
    public <T extends @Nullable Object> CompletableFuture<T> askAsync(Object message, @Nullable Duration timeout) {
        return Sending.askAsync(environment, this, message, timeout);
    }

    @Override
    public void deliver(Object element) {
        var cell = resolve();
        if (cell != null) {
            cell.deliver(element);
        } else if (isKeyed
                && element instanceof Ask ask
                && ask.message() instanceof RuntimeRequest request
                && !request.needsInstance()) {
            environment.reactivate(names, type, null, () -> activateFor(element)); // without state, it stays dormant
        } else if (isKeyed) {
            activateFor(element);
        } else {
            buffer(element);
            find(this::resolved);
        }
    }

    private void activateFor(Object element) {
        Cell cell;
        try {
            cell = environment.activate(names.getFirst(), type);
        } catch (IllegalStateException | IllegalArgumentException e) { // closed, or another class has the name
            refuse(element, String.valueOf(e.getMessage()));
            return;
        }
        cell.deliver(element);
    }

    private synchronized void buffer(Object element) {
        var elements = buffered;
        if (elements == null) {
            elements = new ArrayList<>();
            buffered = elements;
        }
        elements.add(element);
    }

    private void resolved(@Nullable Cell cell) {
        if (cell == null) {
            takeBuffered().forEach(each -> refuse(each, NO_ACTOR));
        } else {
            deliverBuffered(cell);
        }
    }

    private synchronized List<Object> takeBuffered() {
        var elements = buffered;
        buffered = null;
        return elements == null ? List.of() : elements;
    }

    /** Ignores the mailbox's bound, because the senders have already returned and can't be refused. */
    private synchronized void deliverBuffered(Cell cell) {
        var elements = buffered;
        if (elements != null) {
            elements.forEach(cell::enqueue);
            buffered = null;
        }
    }

    private void refuse(Object element, String reason) {
        if (element instanceof Ask ask) {
            var text = path() + " did not handle " + Descriptions.name(ask.message()) + ": " + reason;
            ask.fail(() -> new ActorStoppedException(text, null, false));
        } else {
            deadLetter(element, reason);
        }
    }

    @Override
    public void deadLetter(Object message, String reason) {
        environment.eventBus().publish(new SystemEvent.DeadLetter(path(), ObservedMessage.unwrap(message), reason));
    }

    @Override
    public @Nullable WaitEdge currentWait() {
        var cell = cell();
        return cell == null ? waitOfLookup() : cell.currentWait();
    }

    /** A missing actor is looked up on the thread of its closest ancestor, unless that ancestor is the sender. */
    private @Nullable WaitEdge waitOfLookup() {
        Cell ancestor = null;
        var next = environment.topLevel(names.getFirst());
        for (int depth = 1; next != null && depth < names.size(); depth++) {
            ancestor = next;
            next = Children.named(ancestor, names.get(depth));
        }
        if (next != null || ancestor == null || (buffered == null && ancestor.isOnOwnThread())) {
            return null;
        }
        return ancestor.currentWait() instanceof MessageWait blocked ? blocked : null;
    }

    @Override
    public boolean awaitBriefly(BooleanSupplier done) {
        var cell = cell();
        return cell == null ? done.getAsBoolean() : cell.awaitBriefly(done);
    }

    @Override
    public void whenDurable(DeferredEffect effect) {
        var cell = cell();
        if (cell == null) {
            Sending.afterCommit(effect);
        } else {
            cell.whenDurable(effect);
        }
    }

    @Override
    public void addWatcher(Watcher watcher) {
        if (isKeyed) {
            activateFor(new Barrier(() -> {}));
        }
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
        ifFound(cell -> cell.removeWatcher(watcher));
    }

    @Override
    public boolean isTopLevelRunning() {
        return environment.topLevel(names.getFirst()) != null;
    }

    @Override
    public void requestStop() {
        ifFound(Cell::requestStop);
    }

    private void ifFound(Consumer<Cell> action) {
        find(cell -> {
            if (cell != null) {
                action.accept(cell);
            }
        });
    }

    @Override
    public @Nullable Cell resolve() {
        var cell = cell();
        if (cell != null && buffered != null) {
            deliverBuffered(cell);
        }
        return cell;
    }

    /** Returns the cell that currently has the path, or null. Thread-safe. */
    public @Nullable Cell cell() {
        var cell = environment.topLevel(names.getFirst());
        for (int depth = 1; cell != null && depth < names.size(); depth++) {
            cell = Children.named(cell, names.get(depth));
        }
        return ofType(cell);
    }

    private @Nullable Cell ofType(@Nullable Cell cell) {
        return cell != null && cell.type().standsFor() == type ? cell : null;
    }

    /** Passes the cell that has the path, or null, to {@code found}, either now or soon on another thread. */
    private void find(Consumer<@Nullable Cell> found) {
        var top = environment.topLevel(names.getFirst());
        if (top == null && !isKeyed) {
            environment.reactivateTopLevel(path(), cell -> findBelow(cell, found));
        } else {
            findBelow(top, found);
        }
    }

    private void findBelow(@Nullable Cell top, Consumer<@Nullable Cell> found) {
        if (top == null) {
            found.accept(null);
        } else {
            Children.find(top, names.subList(1, names.size()), cell -> found.accept(ofType(cell)));
        }
    }

    private static List<String> names(String path) {
        // The first slash is part of a clustered actor's name, but precedes a local actor's name.
        int end = path.indexOf('/', path.indexOf('/') + 1);
        var top = end < 0 ? path : path.substring(0, end);
        var names = new ArrayList<String>();
        names.add(top.startsWith("/") ? top.substring(1) : top);
        if (end >= 0) {
            names.addAll(List.of(path.substring(end + 1).split("/", -1)));
        }
        return List.copyOf(names);
    }

    /** Whether the cell has this path, even if it has stopped. */
    private boolean leadsTo(Cell cell) {
        return environment == cell.environment()
                && type == cell.type().standsFor()
                && cell.hasLastingPath()
                && path().equals(cell.path());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Cell cell
                ? leadsTo(cell)
                : other instanceof PathTarget that
                        && environment == that.environment
                        && type == that.type
                        && path().equals(that.path());
    }

    @Override
    public int hashCode() {
        return names.hashCode();
    }
}
