package dev.casty.benchmarks.reminders;

import dev.casty.ActorSystem;
import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.fork.Spread;
import dev.casty.benchmarks.workload.AskWindow;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.DevelopmentCluster;
import dev.casty.journal.FileJournal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/** A program that measures how late the reminders of otherwise idle carts fire. */
final class Punctuality {
    static final String MEDIAN_MILLIS = "median-millis";
    static final String LATEST_MILLIS = "latest-millis";
    static final String ASKS_PER_SECOND = "asks-a-second";
    static final String FAILOVER_MILLIS = "failover-millis";

    static final int CARTS = 10_000;
    static final int REPLICATED_CARTS = 300;
    static final int IN_FLIGHT = 512;

    /** Long enough to set all reminders before the first is due. */
    private static final Duration LEAD = Duration.ofSeconds(8);

    private static final Duration IDLE = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int ASKS_PER_ROUND = 20 * IN_FLIGHT;
    private static final int NODES = 3;
    private static final double NANOS_PER_MILLI = 1e6;

    private Punctuality() {}

    /** Given a journal folder, measures one busy system. Without arguments, measures a cluster that loses a node. */
    public static void main(String[] args) throws InterruptedException {
        if (args.length > 0) {
            underLoad(Path.of(args[0]));
        } else {
            whenANodeDies();
        }
    }

    private static void underLoad(Path folder) throws InterruptedException {
        try (var system = ActorSystem.builder().journal(FileJournal.at(folder)).build()) {
            var passivating = CartRef.spec().passivateAfter(IDLE);
            var first = scheduleExpiries(CARTS, number -> system.actor("cart-" + number, passivating));
            var busy = IntStream.range(0, IN_FLIGHT)
                    .mapToObj(number -> system.actor("busy-" + number, CartRef.spec()))
                    .toList();
            var add = new Cart.Add("tea");
            var start = Instant.now();
            long asks = 0;
            while (Cart.DELAYS.size() < CARTS && Instant.now().isBefore(first.plus(TIMEOUT))) {
                asks += AskWindow.ask(
                        IN_FLIGHT,
                        ASKS_PER_ROUND,
                        each -> busy.get((int) (each % IN_FLIGHT)).askAsync(add));
            }
            new Reading(ASKS_PER_SECOND, asks * 1e3 / millis(Duration.between(start, Instant.now()))).print();
            report(CARTS);
        }
    }

    private static void whenANodeDies() throws InterruptedException {
        try (var cluster = DevelopmentCluster.start(NODES)) {
            var replicated = CartRef.spec().scope(ClusterScope.replicas(NODES));
            var node = cluster.node(0);
            var asked = IntStream.range(0, REPLICATED_CARTS)
                    .mapToObj(number -> node.actor("asked-" + number, replicated))
                    .toList();
            asked.forEach(each -> each.ask(new Cart.Add("tea"), TIMEOUT));
            var first = scheduleExpiries(REPLICATED_CARTS, number -> node.actor("cart-" + number, replicated));
            Thread.sleep(Duration.between(Instant.now(), first));
            cluster.kill(NODES - 1);
            asked.stream().map(Punctuality::askUntilAnswered).toList().forEach(CompletableFuture::join);
            new Reading(FAILOVER_MILLIS, millis(Duration.between(first, Instant.now()))).print();
            report(REPLICATED_CARTS);
        }
    }

    private static CompletableFuture<Long> askUntilAnswered(CartRef cart) {
        return cart.askAsync(new Cart.Add("tea")).exceptionallyComposeAsync(failure -> askUntilAnswered(cart));
    }

    /** Schedules one cart to expire per millisecond, and returns the first expiry time. */
    private static Instant scheduleExpiries(int count, LongFunction<CartRef> carts) {
        var first = Instant.now().plus(LEAD);
        AskWindow.ask(
                IN_FLIGHT,
                count,
                number -> carts.apply(number).askAsync(new Cart.AddUntil("tea", first.plusMillis(number)), TIMEOUT));
        if (Instant.now().isAfter(first)) {
            throw new IllegalStateException("to set the reminders took longer than " + LEAD);
        }
        return first;
    }

    private static void report(int count) throws InterruptedException {
        var delays = new Spread();
        for (int fired = 0; fired < count; fired++) {
            var delay = Cart.DELAYS.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            if (delay == null) {
                throw new IllegalStateException("only " + fired + " of " + count + " reminders have come");
            }
            delays.add(millis(delay));
        }
        new Reading(MEDIAN_MILLIS, delays.median()).print();
        new Reading(LATEST_MILLIS, delays.max()).print();
    }

    private static double millis(Duration time) {
        return time.toNanos() / NANOS_PER_MILLI;
    }
}
