package dev.casty.benchmarks.keyed;

import dev.casty.benchmarks.fork.ParentJvm;
import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.subject.Callers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Fills a store, and then runs the commands {@code write SECONDS} and {@code read SECONDS} on random keys. Its arguments are
 * {@code map} or {@code actors}, the number of keys and a folder.
 */
final class KeyValueFork implements ParentJvm.CommandHandler {
    static final String CPU_MICROS = "cpu";
    static final String PER_SECOND = "rate";

    private static final int CLIENTS = 50;

    private final Store store;
    private final int keys;

    private KeyValueFork(Store store, int keys) throws InterruptedException {
        this.store = store;
        this.keys = keys;
        var next = new AtomicInteger();
        run(Duration.ofMinutes(5), _ -> {
            int key = next.getAndIncrement();
            return key < keys && write(key);
        });
    }

    public static void main(String[] args) {
        var folder = Path.of(args[2]);
        ParentJvm.serve(() -> new KeyValueFork(
                args[0].equals("map") ? new LoggedMap(folder) : new ActorStore(folder), Integer.parseInt(args[1])));
    }

    @Override
    public void execute(List<String> words) throws InterruptedException {
        var time = Duration.ofSeconds(Long.parseLong(words.get(1)));
        Callers.Load load = words.getFirst().equals("write") ? _ -> write(randomKey()) : _ -> read(randomKey());
        long cpuBefore = cpuNanos();
        long start = System.nanoTime();
        long completed = run(time, load);
        new Reading(PER_SECOND, completed * 1e9 / (System.nanoTime() - start)).print();
        new Reading(CPU_MICROS, (cpuNanos() - cpuBefore) / 1e3 / completed).print();
    }

    private static long run(Duration time, Callers.Load load) throws InterruptedException {
        var callers = new Callers(CLIENTS, load);
        callers.runFor(time);
        callers.stop();
        if (callers.failed() > 0) {
            throw new IllegalStateException(callers.failed() + " requests have failed");
        }
        return callers.completed();
    }

    private boolean write(int key) {
        store.put("key:" + key, key + ":" + ThreadLocalRandom.current().nextLong());
        return true;
    }

    private boolean read(int key) {
        var value = store.get("key:" + key);
        if (!value.startsWith(key + ":")) {
            throw new IllegalStateException("key " + key + " has the value " + value);
        }
        return true;
    }

    private int randomKey() {
        return ThreadLocalRandom.current().nextInt(keys);
    }

    private static long cpuNanos() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }
}
