package dev.casty.tests.backup;

import dev.casty.backup.BackupResult;
import dev.casty.cluster.ClusterSystem;
import dev.casty.journal.Journal;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.storage.backup.StoredBackup;
import dev.casty.runtime.storage.journal.StateForm;
import dev.casty.runtime.storage.journal.StateSink;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.SimulationInternals;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** A simulated cluster whose journals can be backed up, and replaced by restored ones. */
final class Site {
    static final List<StateForm> FORMS = ServiceLoader.load(StateForm.class).stream()
            .map(ServiceLoader.Provider::get)
            .toList();

    private final Path scratch;
    private final boolean pauses;
    private final Map<Integer, PausingJournal> journals = new HashMap<>();
    /** The contents of each node's next disk. */
    private final Map<Integer, MemoryJournal> restored = new HashMap<>();

    private final Set<Integer> down = new TreeSet<>();
    ClusterSimulation cluster;

    private Site(Path scratch, boolean pauses) {
        this.scratch = scratch;
        this.pauses = pauses;
    }

    static void run(long seed, int size, Path scratch, boolean pauses, Consumer<Site> test) {
        var site = new Site(scratch, pauses);
        SimulationInternals.runOnJournals(seed, size, site::newJournal, cluster -> test.accept(site));
    }

    private Journal newJournal(ClusterSimulation simulation, int node) {
        cluster = simulation;
        var states = Objects.requireNonNullElseGet(restored.remove(node), MemoryJournal::new);
        journals.put(node, new PausingJournal(states, simulation, node, scratch, pauses));
        return journals.get(node);
    }

    Collection<PausingJournal> journals() {
        return journals.values();
    }

    PausingJournal journal(int node) {
        return journals.get(node);
    }

    ClusterSystem node(int number) {
        return cluster.node(number);
    }

    List<Integer> running() {
        return IntStream.range(0, cluster.size())
                .filter(each -> !down.contains(each))
                .boxed()
                .toList();
    }

    void kill(int node) {
        down.add(node);
        cluster.kill(node);
    }

    void restart(int node) {
        cluster.restart(node);
        down.remove(node);
    }

    void restartAll() {
        List.copyOf(down).forEach(this::restart);
    }

    CompletableFuture<BackupResult> startBackup(int node) {
        return node(node).inspector().operations().backUp(scratch);
    }

    /** Takes a backup, and throws its failure. */
    BackupResult backUp(int node) {
        var backup = startBackup(node);
        cluster.await(Duration.ofMinutes(2), backup::isDone);
        if (backup.isCompletedExceptionally()) {
            throw (RuntimeException) backup.exceptionNow();
        }
        return backup.resultNow();
    }

    /** Kills all nodes, and restarts the given ones on the backup's journals, in this order. Any others get empty ones. */
    void restore(BackupResult backup, List<Integer> nodes) {
        running().forEach(this::kill);
        var disks = restoreDisks(backup);
        nodes.forEach(each -> replaceDisk(each, disks.isEmpty() ? new MemoryJournal() : disks.remove()));
        nodes.forEach(this::restart);
    }

    private Queue<MemoryJournal> restoreDisks(BackupResult backup) {
        var disks = backup.nodes().stream().map(_ -> new MemoryJournal()).toList();
        var targets = disks.stream().map(MemoryJournal::open).toList();
        var now = node(0).clock().instant();
        try {
            StoredBackup.verify(backup.directory())
                    .restore(targets, FORMS, new SplittableRandom(now.toEpochMilli()), now);
            return new ArrayDeque<>(disks);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            targets.forEach(OpenJournal::close);
        }
    }

    /** Returns a copy of a stopped node's journal. */
    MemoryJournal copyOfDisk(int node) {
        var copy = new MemoryJournal();
        try (var from = journal(node).open();
                var to = copy.open()) {
            var sink = new StateSink(to);
            from.keys().forEach(key -> sink.put(key, from.read(key).entries()));
        }
        return copy;
    }

    void replaceDisk(int node, MemoryJournal states) {
        restored.put(node, states);
        cluster.loseJournal(node);
    }
}
