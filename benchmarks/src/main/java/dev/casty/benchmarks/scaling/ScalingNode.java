package dev.casty.benchmarks.scaling;

import dev.casty.ActorSystem;
import dev.casty.benchmarks.fork.ForkedJvm;
import dev.casty.benchmarks.fork.Heap;
import dev.casty.benchmarks.workload.VirtualThreads;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.postgres.PostgresJournal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.stream.LongStream;

/** A node in another JVM, which takes commands on its standard input and answers each with a number. */
final class ScalingNode implements AutoCloseable {
    private static final String ANSWER = "ANSWER ";
    private static final int THREADS = 1_000;
    private static final int MAX_HEAP_SAMPLE = 100_000;
    private static final Duration BULK_TIMEOUT = Duration.ofMinutes(1);

    enum Command {
        /** Answers as soon as the node is a member. */
        AWAIT_START,
        /** Lets the node take its share of the shards. */
        TAKE_SHARDS,
        /** Creates and changes all actors, and answers with the bytes of heap per actor. */
        POPULATE,
        LEAVE
    }

    private final Process process;

    ScalingNode(String url, int actors) throws IOException {
        process = new ProcessBuilder(
                        ForkedJvm.tool("java"),
                        Scaling.HEAP,
                        "-cp",
                        System.getProperty("java.class.path"),
                        ScalingNode.class.getName(),
                        url,
                        Integer.toString(actors))
                .redirectErrorStream(true)
                .start();
        run(Command.AWAIT_START);
    }

    long run(Command command) throws IOException {
        process.outputWriter().append(command.name()).append('\n').flush();
        var output = process.inputReader();
        for (var line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith(ANSWER)) {
                return Long.parseLong(line.substring(ANSWER.length()));
            }
            System.out.println(line);
        }
        throw new IOException("the node exited during " + command);
    }

    void kill() {
        process.destroyForcibly();
    }

    @Override
    public void close() {
        kill();
    }

    /** Starts a node with the default timeouts, which takes no shards yet. */
    static ClusterSystem start(String url) {
        return ClusterSystem.startHoldingBackgroundWork(ClusterConfig.lan()
                .bindHost("127.0.0.1")
                .port(0)
                .journal(PostgresJournal.at(url))
                .build());
    }

    /** Adds an amount to the actors in a range, and returns the sum of their totals. */
    static long addToAll(ActorSystem system, int from, int to, int amount)
            throws InterruptedException, ExecutionException {
        return VirtualThreads.divide(
                THREADS,
                to - from,
                (first, count) -> LongStream.range(first, first + count)
                        .map(each -> TabRef.of(system, from + each).ask(new Tab.Add(amount), BULK_TIMEOUT))
                        .sum());
    }

    public static void main(String[] args) {
        try {
            serve(start(args[0]), Integer.parseInt(args[1]));
        } catch (Exception e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
        Runtime.getRuntime().halt(0);
    }

    private static void serve(ClusterSystem system, int actors)
            throws IOException, InterruptedException, ExecutionException {
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (var line = input.readLine(); line != null; line = input.readLine()) {
            long answer = 0;
            switch (Command.valueOf(line)) {
                case AWAIT_START -> {}
                case TAKE_SHARDS -> system.startBackgroundWork();
                case POPULATE -> answer = populate(system, actors);
                case LEAVE -> system.close();
            }
            System.out.println(ANSWER + answer);
        }
    }

    /** Measures the heap on a sample, because a full collection of a million actors would cost the lease. */
    private static long populate(ClusterSystem system, int actors) throws InterruptedException, ExecutionException {
        int sample = Math.min(actors, MAX_HEAP_SAMPLE);
        addToAll(system, 0, THREADS, 1);
        long before = Heap.used();
        addToAll(system, THREADS, sample, 1);
        long bytesPerActor = (Heap.used() - before) / (sample - THREADS);
        addToAll(system, sample, actors, 1);
        return bytesPerActor;
    }
}
