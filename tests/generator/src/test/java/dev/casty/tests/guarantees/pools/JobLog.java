package dev.casty.tests.guarantees.pools;

import dev.casty.ActorSystem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Records which jobs the workers of all nodes run. It lives outside the nodes, so it survives crashes. Thread-safe. */
public final class JobLog {
    private final Map<ActorSystem, Integer> running = new HashMap<>();
    private final Set<Integer> started = new HashSet<>();
    private final List<String> problems = new ArrayList<>();
    private int jobs;

    /** Returns the number for a new job. */
    public synchronized int next() {
        return ++jobs;
    }

    void run(ActorSystem node, int job, Runnable handler) {
        begin(node, job);
        try {
            handler.run();
        } finally {
            end(node);
        }
    }

    private synchronized void begin(ActorSystem node, int job) {
        if (!started.add(job)) {
            problems.add("job " + job + " was handled again");
        }
        if (running.merge(node, 1, Integer::sum) > Press.SIZE) {
            problems.add("job " + job + " began while " + Press.SIZE + " others were running on its node");
        }
    }

    private synchronized void end(ActorSystem node) {
        running.merge(node, -1, Integer::sum);
    }

    public synchronized boolean hasStarted(int job) {
        return started.contains(job);
    }

    public synchronized int startedJobs() {
        return started.size();
    }

    /** Returns the jobs that were handled twice, or that exceeded the size of the pool. */
    public synchronized List<String> problems() {
        return List.copyOf(problems);
    }
}
