package dev.casty.tests.rules;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.Scope;
import dev.casty.SystemEvent;
import dev.casty.cluster.ClusterScope;
import dev.casty.journal.Entry;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A simulated system or cluster whose actors follow a {@link Script}. */
final class Deployment {
    final Script script = new Script();
    private final List<SystemEvent> events = new ArrayList<>();
    private final Supplier<List<ActorSystem>> nodes;
    private final @Nullable Scope scope;
    private final Consumer<Duration> advance;
    private final Consumer<Duration> setClock;
    private final Runnable crash;
    private @Nullable OpenJournal journal;

    private Deployment(
            Supplier<List<ActorSystem>> nodes,
            @Nullable Scope scope,
            Consumer<Duration> advance,
            Consumer<Duration> setClock,
            Runnable crash) {
        this.nodes = nodes;
        this.scope = scope;
        this.advance = advance;
        this.setClock = setClock;
        this.crash = crash;
        subscribe();
    }

    static void onOneNode(BiConsumer<Simulation, Deployment> test) {
        var memory = new MemoryJournal();
        var opened = new AtomicReference<OpenJournal>();
        Simulation.run(1, () -> opened.updateAndGet(previous -> memory.open()), simulation -> {
            var deployment = new Deployment(
                    () -> List.of(simulation.system()),
                    null,
                    simulation::advance,
                    simulation::setClock,
                    simulation::crash);
            deployment.journal = opened.get();
            simulation.provide(Script.class, deployment.script);
            test.accept(simulation, deployment);
        });
    }

    static Deployment of(ClusterSimulation cluster, Scope scope) {
        var numbers = IntStream.range(0, cluster.size()).boxed().toList();
        var deployment = new Deployment(
                () -> numbers.stream().<ActorSystem>map(cluster::node).toList(),
                scope,
                cluster::advance,
                cluster::setClock,
                () -> {
                    numbers.forEach(cluster::kill);
                    numbers.forEach(cluster::restart);
                });
        numbers.forEach(node -> cluster.provide(node, Script.class, deployment.script));
        return deployment;
    }

    private void subscribe() {
        nodes().forEach(node -> node.events().subscribe(SystemEvent.class, events::add));
    }

    List<ActorSystem> nodes() {
        return nodes.get();
    }

    /** Spawns an actor from a node, or from the only one. */
    <R extends ActorRef> R spawn(int node, String name, ActorSpec<R> spec) {
        return nodes().get(node % nodes().size()).actor(name, scope == null ? spec : spec.scope(scope));
    }

    TellerRef teller(String name) {
        return spawn(0, name, TellerRef.spec("first"));
    }

    ProviderRef provider(String name) {
        return nodes().getFirst()
                .actor(
                        name,
                        scope == null ? ProviderRef.spec() : ProviderRef.spec().scope(ClusterScope.cluster()));
    }

    List<String> notesOf(String name) {
        return Teller.notesOf(teller(name));
    }

    /** Returns the constructor arguments of the instances that have started under a name. */
    List<String> startsOf(String name) {
        var infix = "/" + name + " ";
        return script.starts.stream()
                .filter(each -> each.contains(infix))
                .map(each -> each.substring(each.indexOf(' ') + 1))
                .toList();
    }

    void advance(Duration time) {
        advance.accept(time);
    }

    void setClock(Duration by) {
        setClock.accept(by);
    }

    /** Kills all nodes, and starts them again. */
    void crash() {
        crash.run();
        subscribe();
    }

    <E extends SystemEvent> List<E> events(Class<E> type) {
        return events.stream().filter(type::isInstance).map(type::cast).toList();
    }

    List<Object> deadLetters() {
        return events(SystemEvent.DeadLetter.class).stream()
                .map(SystemEvent.DeadLetter::message)
                .toList();
    }

    /** Returns the bookkeeping in an actor's stored state. Only on one node. */
    StateParts storedParts(String path) {
        return StateParts.read(storedEntries(path));
    }

    /** Returns the entries of an actor's stored state. Only on one node. */
    List<Entry> storedEntries(String path) {
        return Objects.requireNonNull(journal, "journal").read(path).entries();
    }

    /** Returns the paths that have entries in the journal. Only on one node. */
    Set<String> storedPaths() {
        return Objects.requireNonNull(journal, "journal").keys();
    }
}
