package dev.casty.benchmarks.repair;

import dev.casty.ActorSystem;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectPage;
import dev.casty.inspect.RepairAction;
import dev.casty.journal.Entry;
import dev.casty.journal.FileJournal;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.storage.journal.CallbackReceipt;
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
        Supplier<ActorSystem> start =
                () -> ActorSystem.builder().journal(journal).build();
        long sequence;
        try (var system = start.get()) {
            sequence = Long.parseUnsignedLong(StoredShops.createOriginals(system), 16);
        }
        try (var open = journal.open()) {
            copy(open, 1, IntStream.rangeClosed(2, letters), sequence);
            copy(open, 0, IntStream.range(letters + 1, actors), sequence);
        }
        try (var system = start.get()) {
            measureViews(system, actors);
            BookkeeperRef.of(system).ask(new Bookkeeper.Open());
            measureResend(system, letters);
        }
    }

    /** Gives each copy a sequence of its own, or the receiver would take its message for a duplicate. */
    private static void copy(OpenJournal journal, int original, IntStream shops, long sequence) {
        var entries = journal.read("/outlet-" + original).entries();
        var state =
                new String(WakeTime.join(entries.stream().map(Entry::payload).toList()), StandardCharsets.ISO_8859_1);
        var receipt = CallbackReceipt.completing(new CompletableFuture<>());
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
        time("first view", () -> page(system, EffectFilter.all()).gaps());
        time(
                "indexing",
                () -> Stream.generate(() -> page(system, EffectFilter.all()))
                        .takeWhile(each -> !each.gaps().isEmpty())
                        .count());
        System.out.println("heap after indexing: " + heapMegabytes() + " MB");
        time("effects", () -> page(system, EffectFilter.all()).found());
        time(
                "effects by text",
                () -> page(system, EffectFilter.all().containing("outlet-777")).found());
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
        var resend = system.inspector().operations().repair(RepairAction.RESEND, StoredShops.DEAD);
        var latencies = new ArrayList<Long>();
        while (!resend.isDone()) {
            long sent = System.nanoTime();
            ShopRef.of(system, 0).ask(new Shop.Remind(), Duration.ofMinutes(1));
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
        var bookkeeper = BookkeeperRef.of(system);
        while (bookkeeper.ask(new Bookkeeper.Count()) < letters) {
            Thread.sleep(500);
        }
        System.out.printf("handled: %d, after %d ms%n", bookkeeper.ask(new Bookkeeper.Count()), millisSince(start));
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
