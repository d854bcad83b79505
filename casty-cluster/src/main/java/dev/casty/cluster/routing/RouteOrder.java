package dev.casty.cluster.routing;

import dev.casty.AskException;
import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.messaging.ActorPaths;
import dev.casty.cluster.messaging.ReplyOrder;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.host.Watcher;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a reply or the notice of a stop behind the messages that wait in the {@link Route} of its receiver. Neither
 * needs that route, because the node that has asked or watched is known, so it could otherwise overtake them.
 * Thread-safe.
 */
public final class RouteOrder implements ReplyOrder {

    /** The route may be waiting for the receiver, and the receiver for this reply. */
    private static final long MAX_REPLY_DELAY_NANOS = 1_000_000_000;

    private final Supplier<NamedTargets> targets;

    /** The notices that are waiting, in order. Guarded by itself. */
    private final Set<Delayed> notices = new LinkedHashSet<>();

    /** The targets are supplied lazily, because they in turn depend on the watches. */
    public RouteOrder(Supplier<NamedTargets> targets) {
        this.targets = targets;
    }

    @Override
    public String nameOf(Object receiver) {
        return switch (unwrap(receiver)) {
            case HostedActor cell -> Objects.requireNonNullElse(ActorPaths.nameOfPath(cell.path()), "");
            case RemoteWatches.RemoteWatcher remote -> remote.name;
            default -> "";
        };
    }

    private static Object unwrap(Object receiver) {
        return switch (receiver) {
            case FollowingWatch watch -> unwrap(watch.watcher());
            case ActorCommand.TargetWatcher watch -> unwrap(watch.watcher());
            default -> receiver;
        };
    }

    @Override
    public boolean delayReply(String receiver, Runnable reply) {
        var route = closedRoute(receiver);
        var delayed = new Delayed(reply, null, false);
        if (route == null || !route.addBehindMessages(delayed)) {
            return false;
        }
        targets.get().context().loop().schedule(MAX_REPLY_DELAY_NANOS, delayed);
        return true;
    }

    /** Runs a task that notifies a watcher, through a link or else on this node, behind the messages to it. */
    public void notifyInOrder(String watcher, @Nullable PeerLink link, Runnable notice) {
        enqueue(watcher, new Delayed(notice, link, link != null));
    }

    /**
     * Orders the notice for a watcher that belongs to another node of this JVM, which has got a ref without serializing
     * it. The watchers of this node call {@link #notifyInOrder} themselves.
     */
    public void afterMessagesTo(Watcher watcher, Runnable notice) {
        var name = nameOf(watcher);
        if (name.isEmpty() || isOfThisNode(unwrap(watcher), name)) {
            notice.run();
        } else {
            enqueue(name, new Delayed(notice, null, true));
        }
    }

    private boolean isOfThisNode(Object watcher, String name) {
        var target = targets.get().existingTarget(name);
        return watcher instanceof RemoteWatches.RemoteWatcher remote
                ? remote.isOrderedBy(this)
                : target != null && target.route().cell() == watcher;
    }

    private void enqueue(String watcher, Delayed notice) {
        synchronized (notices) {
            notices.add(notice);
        }
        var route = closedRoute(watcher);
        if (route == null || !route.addBehindMessages(notice)) {
            notice.runBehind(watcher.isEmpty() ? null : targets.get().linkTo(watcher));
        }
    }

    /** Sends the waiting notices for a node, which is about to end the watches that it relays. */
    void flush(PeerLink link) {
        List<Delayed> due;
        synchronized (notices) {
            due = notices.stream().filter(each -> each.via == link).toList();
        }
        due.forEach(Delayed::run);
    }

    private @Nullable Route closedRoute(String name) {
        var target = name.isEmpty() ? null : targets.get().existingTarget(name);
        return target == null || target.route().destination() != null ? null : target.route();
    }

    /** A task that waits in a route, and runs only once. */
    final class Delayed implements ActorCommand, Runnable {

        private final Runnable task;
        private final @Nullable PeerLink via;
        private final boolean leavesNode;
        private final AtomicBoolean hasRun = new AtomicBoolean();

        private Delayed(Runnable task, @Nullable PeerLink via, boolean leavesNode) {
            this.task = task;
            this.leavesNode = leavesNode;
            this.via = via;
        }

        @Override
        public void run() {
            if (hasRun.compareAndSet(false, true)) {
                task.run();
                synchronized (notices) {
                    notices.remove(this);
                }
            }
        }

        /** A notice that a third node relays has to wait until the messages have arrived on their own link. */
        private void runBehind(@Nullable PeerLink ofMessages) {
            if (!leavesNode || ofMessages == null || ofMessages == via) {
                run();
            } else {
                var context = targets.get().context();
                context.loop().execute(() -> context.barriers().flush(List.of(ofMessages), this));
            }
        }

        @Override
        public void executeLocally(HostedActor cell) {
            run();
        }

        @Override
        public boolean sendRemote(PeerLink link, ActorAddress address) {
            runBehind(link);
            return true;
        }

        @Override
        public void onNotFound(Supplier<? extends AskException> error) {
            run();
        }
    }
}
