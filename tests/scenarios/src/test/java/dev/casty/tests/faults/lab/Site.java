package dev.casty.tests.faults.lab;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Runs a process on each host of a lab and applies faults to them. {@link #listen} passes their output to the listener.
 * Not thread-safe.
 */
public final class Site implements AutoCloseable {
    private final Lab lab;
    private final Path logs;
    private final Program program;
    private final Listener listener;
    private final Map<Integer, NodeProcess> running = new ConcurrentSkipListMap<>();
    private final Map<Integer, Integer> runs = new HashMap<>();
    private final Map<Integer, Long> pausedAt = new HashMap<>();
    private final Thread hook = new Thread(this::end);
    private Conditions conditions = Conditions.GOOD;
    private boolean closed;

    /** The program that the processes run. */
    public interface Program {
        /** Returns the main class. */
        Class<?> main();

        /** Returns the class path for the next process. */
        default String classPath() {
            return System.getProperty("java.class.path");
        }

        /** Returns further JVM options for a process on a host. */
        default List<String> options(int number) {
            return List.of();
        }

        /**
         * Returns the command-line arguments.
         *
         * @param process the process name, see {@link #nameOf}
         * @param number the number of its host
         */
        List<String> arguments(String process, int number);
    }

    /** A callback for the output and the faults of processes. */
    public interface Listener {
        /** A process has written a line. */
        void wrote(String process, String line);

        /** A pause or kill of a process has ended. */
        void happened(Incident incident);
    }

    /**
     * A pause or kill of a process. Times are from {@code System.nanoTime}, which all processes on a machine share.
     *
     * @param process the process name
     * @param killed true if it was killed, false if it was paused
     * @param from the start of the fault
     * @param to the end of the pause, or the time at which the killed process had exited
     */
    public record Incident(String process, boolean killed, long from, long to) {
        /** Returns how long a process was paused within the given interval. */
        public static long pausedNanos(List<Incident> incidents, String process, long from, long to) {
            return incidents.stream()
                    .filter(each -> each.process().equals(process) && !each.killed())
                    .mapToLong(each -> Math.max(0, Math.min(to, each.to()) - Math.max(from, each.from())))
                    .sum();
        }
    }

    /**
     * Creates a site without starting any process.
     *
     * @param logs an existing directory for the output of the processes
     */
    public Site(Lab lab, Path logs, Program program, Listener listener) {
        this.lab = lab;
        this.logs = logs;
        this.program = program;
        this.listener = listener;
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Returns the name of a host's current process, such as {@code n2.1} for the first process on host 2. */
    public String nameOf(int number) {
        return "n" + number + "." + runs.get(number);
    }

    /** Starts a host's first process, or a replacement for one that was killed. */
    public synchronized void start(int number) {
        if (closed) {
            throw new IllegalStateException("this program is about to end");
        }
        runs.merge(number, 1, Integer::sum);
        var name = nameOf(number);
        running.put(
                number,
                NodeProcess.start(lab, number, logs.resolve(name + ".log"), program, program.arguments(name, number)));
    }

    /** Stops a process gracefully and waits for it to exit. Kills it if that takes too long. */
    public void stop(int number) {
        var process = of(number);
        var name = nameOf(number);
        process.close();
        process.newLines().forEach(each -> listener.wrote(name, each));
        running.remove(number);
    }

    /** Writes a line to the standard input of all processes. */
    public void sendCommand(String line) {
        running.values().forEach(each -> each.sendCommand(line));
    }

    /** Passes new output to the listener. Throws if a process has exited unexpectedly. */
    public void listen() {
        for (var process : running.values()) {
            var name = nameOf(process.number());
            process.newLines().forEach(each -> listener.wrote(name, each));
            process.requireAlive();
        }
    }

    /** Returns the hosts that have a running or paused process. */
    public List<Integer> running() {
        return List.copyOf(running.keySet());
    }

    // ---- faults

    Conditions conditions() {
        return conditions;
    }

    void change(Conditions changed) {
        conditions = changed;
        lab.apply(changed);
    }

    void pause(int number) {
        of(number).pause();
        pausedAt.put(number, System.nanoTime());
    }

    void resume(int number) {
        of(number).resume();
        var from = pausedAt.remove(number);
        if (from != null) {
            listener.happened(new Incident(nameOf(number), false, from, System.nanoTime()));
        }
    }

    void kill(int number) {
        long from = System.nanoTime();
        var process = of(number);
        var name = nameOf(number);
        process.kill();
        listener.happened(new Incident(name, true, from, System.nanoTime()));
        process.newLines().forEach(each -> listener.wrote(name, each));
        running.remove(number);
    }

    private NodeProcess of(int number) {
        var process = running.get(number);
        if (process == null) {
            throw new IllegalStateException("no process runs on host " + number);
        }
        return process;
    }

    // ---- shutdown

    /** Stops all processes and closes the lab. */
    @Override
    public void close() {
        running.values().parallelStream().forEach(NodeProcess::close);
        Runtime.getRuntime().removeShutdownHook(hook);
        lab.close();
    }

    /** Kills all processes and closes the lab, when the JVM shuts down. */
    private synchronized void end() {
        closed = true;
        running.values().forEach(NodeProcess::kill);
        lab.close();
    }
}
