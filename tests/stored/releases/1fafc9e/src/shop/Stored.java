package shop;

import static dev.casty.tests.stored.reader.Check.equal;

import dev.casty.ActorSystem;
import dev.casty.journal.JournalException;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Receipt;
import dev.casty.testkit.Simulation;
import dev.casty.tests.stored.reader.Check;
import dev.casty.tests.stored.reader.Passes;
import dev.casty.tests.stored.reader.StoredJournal;
import dev.casty.tests.stored.reader.Tool;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import program.Rows;

/** Checks the {@link Contents} of each journal. In {@code stopped}, an operator has resent a dead letter. */
public final class Stored {
    private Stored() {}

    static void main(String[] args) {
        Passes.run(args, Map.of("read", Stored::read));
    }

    private static void read(StoredJournal journal) throws Exception {
        switch (journal.name()) {
            case "cluster" -> readCluster(journal, 27201);
            case "cluster-killed" -> readCluster(journal, 27204);
            case "tables-shared-killed" -> readCluster(journal, 27207);
            default -> readProcess(journal);
        }
        if (journal.name().equals("tables-2-killed")) {
            Rows.read(journal);
        } else if (journal.name().equals("stopped")) {
            readExport(journal.sibling("imported"));
        }
    }

    private static ActorSystem start(StoredJournal journal, World world) {
        return journal.process().provide(World.class, world).build();
    }

    private static void readProcess(StoredJournal journal) throws Exception {
        var world = new World();
        try (var system = start(journal, world)) {
            new Contents(system, world).read(journal.facts(), journal.name().equals("stopped"));
            if (!journal.isDatabase()) {
                var refused = system.inspector()
                        .history("/author")
                        .join()
                        .orElseThrow()
                        .pending()
                        .refused();
                var id = journal.facts().get("-11");
                Check.that(
                        "the dead letter is kept, with its reason: " + refused,
                        refused.stream()
                                .anyMatch(each ->
                                        each.id().equals(id) && each.reason().contains("out of ink")));
            }
        }
        try (var open = journal.journal().open()) {
            var memory = copy(open, "/far");
            long far = Contents.FAR.toEpochMilli();
            var due = open.due(far, far + 60_000, 1000).get(30, TimeUnit.SECONDS);
            Check.that(
                    "the journal knows which actor to wake in 2200: " + due,
                    due.keys().contains("/far"));
            in2200(memory);
        }
    }

    private static void readExport(StoredJournal empty) throws Exception {
        Tool.run("import", empty.place(), empty.file("exported.txt"));
        try (var system = start(empty, new World())) {
            equal(
                    "the imported state",
                    "8",
                    system.actor("saved", Stamp_SavedRef.spec()).ask(new Stamp.Read()));
        }
    }

    private static void readCluster(StoredJournal journal, int firstPort) throws Exception {
        var world = new World();
        var nodes = journal.nodes(firstPort, 3, node -> node.provide(World.class, world));
        if (journal.name().equals("cluster-killed")) {
            // Two nodes are enough only if they still have the founders' agreements and their replicas.
            new Contents(nodes.start(1, 3).getLast(), world).readStore();
        }
        var all = nodes.startAll();
        new Contents(all.getLast(), world).read(journal.facts(), false);
        for (var each : all) {
            new Contents(each, world).readStore();
        }
    }

    /** The entries of one actor, for virtual time. */
    private static MemoryJournal copy(OpenJournal from, String key) {
        var memory = new MemoryJournal();
        try (var to = memory.open()) {
            long sequence = 0;
            for (var entry : from.read(key).entries()) {
                var written = new CompletableFuture<Void>();
                to.append(key, ++sequence, entry.kind(), entry.payload(), new Receipt() {
                    @Override
                    public void safe() {
                        written.complete(null);
                    }

                    @Override
                    public void failed(JournalException cause) {
                        written.completeExceptionally(cause);
                    }
                });
                written.join();
            }
        }
        return memory;
    }

    private static void in2200(MemoryJournal journal) {
        Simulation.run(1, journal, sim -> {
            var world = new World();
            var step = Duration.ofMinutes(10);
            sim.provide(World.class, world);
            sim.setClock(Duration.between(sim.system().clock().instant(), Contents.FAR.minus(step)));
            sim.advance(step.minusMillis(1));
            equal("just before its time", List.of(), world.of("/far"));
            sim.advance(Duration.ofMillis(500));
            equal("at its time", List.of("Ada GREEN 5"), world.of("/far"));
            sim.advance(step);
            sim.setClock(Contents.WEEK.minus(step.multipliedBy(2)));
            sim.advance(step);
            equal("for a week", List.of("Ada GREEN 5", "Ada GREEN 6"), world.of("/far"));
            sim.advance(Duration.ofSeconds(1));
            equal("after a week", List.of("Ada GREEN 5", "Ada GREEN 6", "Ada GREEN 6"), world.of("/far"));
        });
    }
}
