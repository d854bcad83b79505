package dev.casty.tests.guarantees.execution;

import dev.casty.ActorSystem;
import dev.casty.tests.guarantees.pools.Clerk;
import dev.casty.tests.guarantees.pools.ClerkRef;
import dev.casty.tests.guarantees.pools.JobLog;
import dev.casty.tests.guarantees.pools.Press;
import dev.casty.tests.guarantees.pools.Submission;
import dev.casty.tests.guarantees.pools.Tally;
import dev.casty.tests.guarantees.pools.TallyRef;
import dev.casty.tests.guarantees.program.Action;
import dev.casty.tests.guarantees.program.Fault;
import dev.casty.tests.guarantees.program.Way;
import dev.casty.tests.guarantees.trace.Observation;
import dev.casty.tests.guarantees.trace.Observation.Aspect;
import dev.casty.tests.guarantees.trace.Observation.Audited;
import dev.casty.tests.guarantees.trace.Observation.Counted;
import dev.casty.tests.guarantees.trace.Observation.Rewound;
import dev.casty.tests.guarantees.trace.Trace;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Submits the jobs of a program to the pool, and audits their outcomes. */
final class PoolDriver {
    private static final int JOBS_PER_SEND = 3;

    private record Order(Way way, CompletableFuture<?> reply) {}

    private final Deployment deployment;
    private final Recorder recorder;
    private final JobLog log;
    private final List<Submission> submissions = new ArrayList<>();

    /** The index of an order is its number. */
    private final List<Order> orders = new ArrayList<>();

    PoolDriver(Deployment deployment, World world) {
        this.deployment = deployment;
        recorder = world.recorder();
        log = world.jobs();
    }

    void submit(ActorSystem node, Action.Jobs jobs) {
        for (int left = jobs.count(); left > 0; left--) {
            int job = log.next();
            var print = new Press.Print(job, jobs.millis(), jobs.fails());
            submissions.add(Submission.of(node, print, job % JOBS_PER_SEND != 0));
        }
    }

    void order(ActorSystem node, Way way) {
        var clerk = ClerkRef.of(node, orders.size());
        CompletableFuture<?> reply = switch (way) {
            case ASK -> clerk.askAsync(new Clerk.Order(), Client.ASK_TIMEOUT);
            case ONCE -> clerk.once("order").askAsync(new Clerk.Order(), Client.ASK_TIMEOUT);
            case DELIVERY -> clerk.askAsync(new Clerk.Defer(), Client.ASK_TIMEOUT);
            default -> throw new IllegalArgumentException("an order must be an ask or a delivery, but was " + way);
        };
        orders.add(new Order(way, reply));
    }

    /** Must be called when all faults have ended, and before another audit restarts a node. */
    List<Observation> audit(Trace trace) {
        if (submissions.isEmpty() && orders.isEmpty()) {
            return List.of();
        }
        if (!wrongOutcomes(trace).isEmpty()) {
            deployment.advance(2 * Client.ASK_TIMEOUT.toMillis()); // an order may still occupy the workers
        }
        return List.of(
                expectNone("the handlers", log.problems()),
                expectNone("the wrong outcomes", wrongOutcomes(trace)),
                expectNone("the wrongly counted orders", wrongOrders(trace)),
                new Counted(recorder.now(), Aspect.POOL, log.startedJobs()));
    }

    private List<String> wrongOutcomes(Trace trace) {
        return submissions.stream()
                .filter(each -> !isRight(each, trace))
                .map(each -> each.print()
                        + (log.hasStarted(each.print().job()) ? " ran: " : " never ran: ")
                        + each.outcome())
                .toList();
    }

    /** A job may time out behind an order, whose worker waits for a durable actor. */
    private boolean isRight(Submission job, Trace trace) {
        boolean hasStarted = log.hasStarted(job.print().job());
        boolean isRunning = deployment.nodes().contains(job.node());
        if (isRunning && !trace.has(Fault.PAUSE) && (orders.isEmpty() || trace.isUndisturbed())) {
            return job.isExact(hasStarted);
        }
        boolean hasCrashes = Stream.of(Fault.CRASH, Fault.CRASH_ALL, Fault.RESTORE, Fault.IMPORT)
                .anyMatch(trace::has);
        return job.isPossible(hasStarted, !isRunning && hasCrashes);
    }

    private List<String> wrongOrders(Trace trace) {
        var counted = TallyRef.of(deployment.nodes().getFirst()).ask(new Tally.Read(), Client.ASK_TIMEOUT);
        boolean mayBeLost = !trace.all(Rewound.class).isEmpty();
        return IntStream.range(0, orders.size())
                .filter(each -> !isCountedRightly(orders.get(each), Collections.frequency(counted, each), mayBeLost))
                .mapToObj(each -> "order " + each + " by " + orders.get(each).way() + " in " + counted)
                .toList();
    }

    /** Only the handler of a plain ask is never retried, and may therefore change the tally. */
    private static boolean isCountedRightly(Order order, int times, boolean mayBeLost) {
        if (order.way() != Way.ASK) {
            return times == 0;
        }
        boolean isDurable = order.reply().state() == Future.State.SUCCESS && !mayBeLost;
        return isDurable ? times == 1 : times <= 1;
    }

    private Audited expectNone(String subject, List<String> problems) {
        return new Audited(recorder.now(), Aspect.POOL, subject, List.of(), problems);
    }
}
