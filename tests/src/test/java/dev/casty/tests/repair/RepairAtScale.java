package dev.casty.tests.repair;

import dev.casty.ActorSystem;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectPage;
import dev.casty.inspect.RepairAction;
import dev.casty.journal.Entry;
import dev.casty.journal.FileJournal;
import dev.casty.journal.Journal;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.host.ShardedStates;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures the views and a bulk resend on a file journal. The arguments are an empty directory, the number of passivated
 * actors, and how many of them have a dead letter. Those run once; the others are copies of one stored state.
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
        try (var system = start.get()) {
            createDeadLetters(system, letters);
        }
        copyFirstState(journal, letters + 1, actors);
        try (var system = start.get()) {
            measureViews(system, actors);
            world.isBroken = false;
            measureResend(system, letters);
        }
    }

    private static void createDeadLetters(ActorSystem system, int letters) throws InterruptedException {
        ShopRef.of(system, 0).ask(new Shop.Run(Shop.Step.REMIND, 100_000));
        for (int shop = 1; shop <= letters; shop++) {
            ShopRef.of(system, shop).send(new Shop.Run(Shop.Step.BOOK, -shop));
            while ((shop % 5_000 == 0 || shop == letters)
                    && page(system, Site.DEAD).found() < shop) {
                Thread.sleep(1_000);
            }
        }
    }

    private static void copyFirstState(Journal journal, int from, int to) {
        try (var open = journal.open()) {
            var payload = WakeTime.join(open.read("/outlet-0").entries().stream()
                    .map(Entry::payload)
                    .toList());
            var receipt = ShardedStates.receiptFor(new CompletableFuture<>());
            IntStream.range(from, to)
                    .forEach(each -> open.append("/outlet-" + each, 1, Entry.Kind.SNAPSHOT, payload, receipt));
        }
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
        System.out.printf(
                "handled: %d, distinct %d, after %d ms%n",
                booked.size(), Set.copyOf(booked).size(), millisSince(start));
    }

    private static EffectPage page(ActorSystem system, EffectFilter filter) {
        return system.inspector().operations().effects(filter, "", 50).join();
    }

    private static void time(String name, Supplier<?> view) {
        long start = System.nanoTime();
        var result = view.get();
        System.out.println(name + ": " + millisSince(start) + " ms, " + result);
    }

    private static long millisSince(long startNanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }

    private static long heapMegabytes() {
        System.gc();
        return (Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory()) >> 20;
    }
}
