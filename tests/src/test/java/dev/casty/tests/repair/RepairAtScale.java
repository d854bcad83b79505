package dev.casty.tests.repair;

import dev.casty.ActorSystem;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectPage;
import dev.casty.inspect.RepairAction;
import dev.casty.journal.Entry;
import dev.casty.journal.FileJournal;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.actor.host.ShardedStates;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures the views and a bulk resend on a file journal. The arguments are an empty directory, the number of passivated
 * actors, and how many of them have a dead letter. The others have a reminder.
 */
final class RepairAtScale {
    private RepairAtScale() {}

    public static void main(String[] arguments) throws InterruptedException {
        var journal = FileJournal.at(Path.of(arguments[0]));
        int actors = Integer.parseInt(arguments[1]);
        int letters = Integer.parseInt(arguments[2]);
        var world = new World();
        Supplier<ActorSystem> start = () -> ActorSystem.builder()
                .journal(journal)
                .provide(World.class, world)
                .build();
        long sequence;
        try (var system = start.get()) {
            sequence = createOriginals(system);
        }
        try (var open = journal.open()) {
            copy(open, 1, IntStream.rangeClosed(2, letters), sequence);
            copy(open, 0, IntStream.range(letters + 1, actors), sequence);
        }
        try (var system = start.get()) {
            measureViews(system, actors);
            world.isBroken = false;
            measureResend(system, letters);
        }
    }

    /** Stores a state with a reminder and one with a dead letter, and returns the id of that letter's sequence. */
    private static long createOriginals(ActorSystem system) throws InterruptedException {
        ShopRef.of(system, 0).ask(new Shop.Run(Shop.Step.REMIND, 100_000));
        ShopRef.of(system, 1).ask(new Shop.Run(Shop.Step.BOOK, -1));
        while (page(system, Site.DEAD).found() == 0) {
            Thread.sleep(100);
        }
        var id = page(system, Site.DEAD).effects().getFirst().id();
        return Long.parseUnsignedLong(id, 0, id.indexOf('-'), 16);
    }

    /** Gives each copy a sequence of its own, or the receiver would take its message for a duplicate. */
    private static void copy(OpenJournal journal, int original, IntStream shops, long sequence) {
        var entries = journal.read("/outlet-" + original).entries();
        var state =
                new String(WakeTime.join(entries.stream().map(Entry::payload).toList()), StandardCharsets.ISO_8859_1);
        var receipt = ShardedStates.receiptFor(new CompletableFuture<>());
        shops.forEach(each -> {
            var payload =
                    state.replace(bytesOf(sequence), bytesOf(sequence ^ each)).getBytes(StandardCharsets.ISO_8859_1);
            journal.append("/outlet-" + each, 1, Entry.Kind.SNAPSHOT, payload, receipt);
        });
    }

    private static String bytesOf(long number) {
        return new String(ByteBuffer.allocate(Long.BYTES).putLong(number).array(), StandardCharsets.ISO_8859_1);
    }

    private static void measureViews(ActorSystem system, int actors) {
        var operations = system.inspector().operations();
        System.out.println("heap before indexing: " + heapMegabytes() + " MB");
        time("first view", () -> page(system, Site.ALL).gaps());
        time(
                "indexing",
                () -> Stream.generate(() -> page(system, Site.ALL))
                        .takeWhile(each -> !each.gaps().isEmpty())
                        .count());
        System.out.println("heap after indexing: " + heapMegabytes() + " MB");
        time("effects", () -> page(system, Site.ALL).found());
        time(
                "effects by text",
                () -> page(system, Site.ALL.containing("outlet-777")).found());
        time(
                "search, first page",
                () -> operations.search("", "", 50).join().actors().size());
        time(
                "search by name",
                () -> operations.search("outlet-" + (actors - 1), "", 50).join());
        time("state", () -> operations.state("/outlet-1").join().isPresent());
        time("nodes", () -> operations.nodes().join());
    }

    private static void measureResend(ActorSystem system, int letters) throws InterruptedException {
        long start = System.nanoTime();
        var resend = system.inspector().operations().repair(RepairAction.RESEND, Site.DEAD);
        var latencies = new ArrayList<Long>();
        while (!resend.isDone()) {
            long sent = System.nanoTime();
            ShopRef.of(system, 0).ask(new Shop.Run(Shop.Step.REMIND, 100_000), Duration.ofMinutes(1));
            latencies.add(millisSince(sent));
            Thread.sleep(20);
        }
        Collections.sort(latencies);
        System.out.printf(
                "resend: %d ms, %s; other durable asks: median %d ms, p99 %d ms, max %d ms%n",
                millisSince(start),
                resend.join(),
                latencies.get(latencies.size() / 2),
                latencies.get(latencies.size() * 99 / 100),
                latencies.getLast());
        var till = TillRef.of(system);
        while (till.ask(new Till.Booked()).size() < letters) {
            Thread.sleep(500);
        }
        var booked = till.ask(new Till.Booked());
        System.out.printf("handled: %d,  after %d ms%n", booked.size(), millisSince(start));
    }

    private static EffectPage page(ActorSystem system, EffectFilter filter) {
        return system.inspector().operations().effects(filter, "", 50).join();
    }

    private static void time(String name, Supplier<?> view) {
        long start = System.nanoTime();
        var result = view.get();
        System.out.println(name + ": " + millisSince(start) + " ms, " + result);
    }

    static long millisSince(long startNanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }

    static long heapMegabytes() {
        System.gc();
        return (Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory()) >> 20;
    }
}
