package dev.casty.tests.guarantees.execution;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.Mailbox;
import dev.casty.RequestConflictException;
import dev.casty.Supervision;
import dev.casty.cluster.ClusterScope;
import dev.casty.journal.KeyedMessages;
import dev.casty.tests.guarantees.program.Action;
import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.program.Setup;
import dev.casty.tests.guarantees.trace.Observation;
import dev.casty.tests.guarantees.trace.Observation.Answered;
import dev.casty.tests.guarantees.trace.Observation.Grouped;
import dev.casty.tests.guarantees.trace.Observation.Identified;
import dev.casty.tests.guarantees.trace.Observation.Released;
import dev.casty.tests.guarantees.trace.Observation.Replied;
import dev.casty.tests.guarantees.trace.Observation.Spawned;
import dev.casty.transaction.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** The code that a user would write around the actors: it spawns them and sends them requests. */
final class Application {
    private static final int MAILBOX_CAPACITY = 2;
    private static final int READ_ONLY_IDLE_MILLIS = 1_000;

    private final Deployment deployment;
    private final World world;
    private final Program program;
    private final Recorder recorder;

    Application(Deployment deployment, World world) {
        this.deployment = deployment;
        this.world = world;
        program = world.program();
        recorder = world.recorder();
    }

    ActorSystem node(int number) {
        var nodes = deployment.nodes();
        return nodes.get(number % nodes.size());
    }

    Client client(ActorSystem node) {
        return world.client(deployment.release(node));
    }

    /** Spawns the actors that the commands mention, and asks the given actor to run the commands. */
    CompletableFuture<?> ask(ActorSystem node, String name, ActorRef actor, List<Command> commands) {
        var client = client(node);
        var refs = new Client.Refs(receivers(node, commands), gateway(node));
        int request = recorder.create(0, "application", name, new Command.Deliver(name, commands));
        return submit(node, name, () -> client.ask(actor, request, refs))
                .whenComplete((attempt, failure) -> replied(request, failure))
                .thenAccept(attempt -> recorder.add(new Released(recorder.now(), attempt)));
    }

    /** Creates a request with an id, and returns the task that sends it through another node each time. */
    Runnable once(Action.AskOnce ask) {
        var name = ask.actor();
        int request = recorder.create(0, "application", name, new Command.Deliver(name, ask.commands()));
        recorder.add(new Identified(recorder.now(), request));
        var next = new AtomicInteger(ask.node());
        return () -> {
            var node = node(next.getAndIncrement());
            var client = client(node);
            var refs = new Client.Refs(receivers(node, ask.commands()), gateway(node));
            var actor = worker(node, name);
            var _ = submit(node, name, () -> client.askOnce(actor, request, refs))
                    .whenComplete((attempt, failure) -> {
                        replied(request, failure);
                        if (failure == null || failure.getCause() instanceof RequestConflictException) {
                            recorder.add(new Answered(recorder.now(), request, failure == null ? attempt : 0));
                        }
                    });
        };
    }

    /** Runs a transaction on a thread of a node. */
    void transact(Action.Atomic atomic) {
        var node = node(atomic.node());
        var client = client(node);
        var actors = new ArrayList<ActorRef>();
        var requests = new ArrayList<Integer>();
        var asks = new ArrayList<ToIntFunction<Transaction>>();
        for (var part : atomic.parts()) {
            var refs = new Client.Refs(receivers(node, part.body()), gateway(node));
            var actor = worker(node, part.receiver());
            int request = recorder.create(0, "application", part.receiver(), part);
            actors.add(actor);
            requests.add(request);
            asks.add(transaction -> client.ask(transaction, actor, request, refs));
        }
        recorder.add(new Grouped(recorder.now(), requests, atomic.aborts()));
        world.fork(node, () -> {
            try {
                var attempts = node.transaction(actors).call(transaction -> askAll(transaction, asks, atomic.aborts()));
                attempts.forEach(each -> recorder.add(new Released(recorder.now(), each)));
                replied(requests.getFirst(), null);
            } catch (AskException | Declined e) {
                replied(requests.getFirst(), e);
            }
        });
    }

    private static List<Integer> askAll(
            Transaction transaction, List<ToIntFunction<Transaction>> asks, boolean aborts) {
        var attempts = asks.stream().map(each -> each.applyAsInt(transaction)).toList();
        if (aborts) {
            throw new Declined();
        }
        return attempts;
    }

    private void replied(int request, @Nullable Throwable failure) {
        var cause = failure instanceof CompletionException ? failure.getCause() : failure;
        recorder.add(new Replied(
                recorder.now(), request, cause == null ? "" : cause.getClass().getSimpleName()));
    }

    /** Enqueues the messages of a transaction, and returns the task that ends it. */
    Runnable begin(Action.Enqueue enqueue) {
        var node = node(enqueue.node());
        var transaction = new Observation.Transaction(recorder.now(), enqueue.millis() > 0);
        recorder.add(transaction);
        var codec = new KeyedMessages(node);
        var messages = new ArrayList<KeyedMessages.Encoded>();
        for (var each : enqueue.messages()) {
            var refs = new Client.Refs(receivers(node, each.body()), null);
            int effect = recorder.create(transaction.id(), Program.RELAY, each.receiver(), each);
            var message = client(node).delivery(effect, refs);
            world.loader(deployment.release(node))
                    .run(() -> messages.add(codec.encode(worker(node, each.receiver()), message)));
        }
        var commit = world.outbox().insert(transaction.id(), messages);
        return enqueue.commits() ? commit : () -> {};
    }

    /** Ensures that every node polls the outbox if it has rows. */
    void pollOutbox() {
        if (!world.outbox().isEmpty()) {
            deployment
                    .nodes()
                    .forEach(node -> node.actor("poller", PollerRef.spec()).send(new Poller.Wake()));
        }
    }

    /** Starts an ask without blocking the main thread, which must stay free to end the fault that fills a mailbox. */
    <T> CompletableFuture<T> submit(ActorSystem node, String name, Supplier<CompletableFuture<T>> ask) {
        var start = new CompletableFuture<Void>();
        var reply = start.thenCompose(_ -> ask.get());
        if (program.setup(name).mailbox() == Setup.Queue.BLOCK) {
            world.fork(node, () -> start.complete(null));
        } else {
            start.complete(null);
        }
        return reply;
    }

    void query(ActorSystem node) {
        var actor = worker(node, Program.READ_ONLY);
        var client = client(node);
        var _ = submit(node, Program.READ_ONLY, () -> client.read(actor));
    }

    private Map<String, ActorRef> receivers(ActorSystem node, List<Command> commands) {
        var workers = new TreeMap<String, ActorRef>();
        spawnReceivers(node, commands, workers);
        return workers;
    }

    private void spawnReceivers(ActorSystem node, List<Command> commands, Map<String, ActorRef> workers) {
        for (var command : commands) {
            var peer = switch (command) {
                case Command.Deliver deliver -> deliver.receiver();
                case Command.Invoke invoke -> invoke.receiver();
                case Command.Tell tell -> tell.receiver();
                case Command.Watch watch -> watch.target();
                case Command.Unwatch unwatch -> unwatch.target();
                default -> "";
            };
            if (!peer.isEmpty()) {
                workers.computeIfAbsent(peer, name -> worker(node, name));
            }
            if (command instanceof Command.WithBody outer) {
                spawnReceivers(node, outer.body(), workers);
            }
        }
    }

    ActorRef gateway(ActorSystem node) {
        var spec = client(node).gateway();
        ActorSpec<?> placed = !program.storage().isCluster() ? spec : spec.scope(ClusterScope.cluster());
        return node.actor(Program.GATEWAY, placed);
    }

    ActorRef worker(ActorSystem node, String name) {
        if (name.endsWith(Program.KEYED)) {
            recorder.add(new Spawned(recorder.now(), name));
            return client(node).keyedWorker(node, name);
        }
        var setup = program.setup(name);
        var spec = client(node)
                .worker(name, deployment.version())
                .mailbox(mailbox(setup.mailbox()))
                .supervision(supervision(setup.supervision()));
        int idleMillis = name.equals(Program.READ_ONLY) ? READ_ONLY_IDLE_MILLIS : setup.passivateMillis();
        recorder.add(new Spawned(recorder.now(), name));
        return node.actor(name, placed(spec, Duration.ofMillis(idleMillis)));
    }

    private ActorSpec<?> placed(ActorSpec<?> spec, Duration idle) {
        if (!program.storage().isCluster()) {
            return idle.isZero() ? spec : spec.passivateAfter(idle);
        }
        var scope = ClusterScope.replicas(Cluster.NODES);
        return spec.scope(idle.isZero() ? scope : scope.passivateAfter(idle));
    }

    private static Mailbox mailbox(Setup.Queue queue) {
        return queue == Setup.Queue.UNBOUNDED
                ? Mailbox.unbounded()
                : Mailbox.bounded(MAILBOX_CAPACITY, Mailbox.WhenFull.valueOf(queue.name()));
    }

    private static Supervision supervision(Setup.OnFailure strategy) {
        return switch (strategy) {
            case DEFAULT -> Supervision.restart();
            case ONE_RESTART -> Supervision.restart().maxRestarts(1);
            case BACKOFF ->
                Supervision.restart().maxRestarts(5).backoff(Duration.ofMillis(200), Duration.ofSeconds(3), 2);
            case STOP -> Supervision.stop();
        };
    }
}
