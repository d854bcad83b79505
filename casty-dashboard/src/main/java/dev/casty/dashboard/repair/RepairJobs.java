package dev.casty.dashboard.repair;

import dev.casty.dashboard.web.Response;
import dev.casty.dashboard.web.StatusException;
import java.util.ArrayList;
import java.util.List;

/** The running and recent repairs that were requested on this node. Thread-safe. */
final class RepairJobs {
    /** Each repair is paced separately, so their number has to be limited too. */
    private static final int MAX_RUNNING = 8;

    private static final int MAX_RETAINED = 100;

    private final List<RepairJob> jobs = new ArrayList<>();

    synchronized void add(RepairJob job) {
        if (jobs.stream().filter(RepairJob::isRunning).count() >= MAX_RUNNING) {
            throw new StatusException(
                    Response.UNAVAILABLE, MAX_RUNNING + " repairs are already running; wait for one, or stop it");
        }
        jobs.add(job);
        if (jobs.size() > MAX_RETAINED) {
            jobs.stream().filter(each -> !each.isRunning()).findFirst().ifPresent(jobs::remove);
        }
    }

    synchronized List<RepairJob> newestFirst() {
        return List.copyOf(jobs.reversed());
    }

    synchronized RepairJob get(String id) {
        return jobs.stream()
                .filter(each -> each.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new StatusException(
                        Response.NOT_FOUND, "this node has no repair " + id + "; specify the node that started it"));
    }
}
