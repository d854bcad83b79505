package dev.casty.tests.guarantees.execution;

import dev.casty.ActorSystem;
import dev.casty.journal.JournalException;
import dev.casty.saga.SagaStatus;
import dev.casty.tests.guarantees.program.Action;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.program.Storage;
import dev.casty.tests.guarantees.program.Trade;
import dev.casty.tests.guarantees.trace.Observation.Aspect;
import dev.casty.tests.guarantees.trace.Observation.Audited;
import dev.casty.tests.guarantees.trace.Observation.Rewound;
import dev.casty.tests.guarantees.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/** Makes the trades of a program, and audits the shop at the end. */
final class Shopkeeper {
    /** Covers a timeout that a clock jump has postponed, and the longest backoff. */
    private static final int MAX_WAIT_MINUTES = Program.CLOCK_RANGE_MINUTES + 10;

    private final Deployment deployment;
    private final World world;
    private final Recorder recorder;
    private final SalesTable report;
    private final Set<ActorSystem> reporting = new HashSet<>();
    private final Map<Integer, Action.Shop> acknowledged = new ConcurrentHashMap<>();
    private final Map<Integer, Integer> erasures = new HashMap<>();
    private final List<String> erasedBuyers = new ArrayList<>();
    private final List<Audited> audits = new ArrayList<>();

    Shopkeeper(Deployment deployment, World world, SalesTable report) {
        this.report = report;
        this.deployment = deployment;
        this.world = world;
        recorder = world.recorder();
    }

    void trade(ActorSystem node, Action.Shop action) {
        if (action.trade() == Trade.REBUILD) {
            unlessUnavailable(() -> {
                startReport(node);
                node.projections().rebuild(reportName(node));
            });
            return;
        }
        int id = recorder.now().id();
        var _ = shop(node).send(action.trade(), action.number(), id).thenRun(() -> acknowledged.put(id, action));
        if (action.trade() == Trade.SELL) {
            unlessUnavailable(() -> startReport(node));
        } else if (action.trade() == Trade.ERASE) {
            erasures.merge(action.number(), 1, Integer::sum);
        }
    }

    private static void unlessUnavailable(Runnable task) {
        try {
            task.run();
        } catch (JournalException outage) {
            // The audit starts the projection at the latest.
        }
    }

    private void startReport(ActorSystem node) {
        if (!reporting.contains(node)) {
            world.loader(deployment.release(node)).run(() -> node.projections().start(report.projector(shop(node))));
            reporting.add(node);
        }
    }

    private String reportName(ActorSystem node) {
        return report.projector(shop(node)).name();
    }

    private Shop shop(ActorSystem node) {
        return world.client(deployment.release(node)).shop(node);
    }

    /** Must be called when all faults have ended. */
    List<Audited> audit(Trace trace) {
        if (world.program().actions().stream().noneMatch(Action.Shop.class::isInstance)) {
            return List.of();
        }
        var node = deployment.nodes().getFirst();
        int rewound =
                trace.all(Rewound.class).stream().mapToInt(Rewound::id).max().orElse(0);
        acknowledged.keySet().removeIf(id -> id < rewound);
        IntStream.range(0, Program.SHOP_KEYS).forEach(number -> auditSaga(shop(node), number));
        var storage = world.program().storage();
        // The backups of a journal in memory have no event log.
        if (storage.hasReadModels() && (storage != Storage.MEMORY || rewound == 0)) {
            startReport(node);
            if (rewound > 0) {
                node.projections().rebuild(reportName(node)); // a real table would have been restored too
            }
            expect(
                    Aspect.PROJECTION,
                    "has caught up",
                    true,
                    node.projections().await(reportName(node), Duration.ofMinutes(2)));
            IntStream.range(0, Program.SHOP_KEYS).forEach(number -> auditAccount(shop(node), number));
            if (!erasedBuyers.isEmpty()) {
                var stored = deployment.storedText();
                expect(
                        Aspect.ERASURE,
                        "the journal",
                        List.of(),
                        erasedBuyers.stream().filter(stored::contains).toList());
            }
        }
        return audits;
    }

    private void auditSaga(Shop shop, int number) {
        var subject = "purchase " + number;
        var status = shop.status(number);
        for (int waited = 0;
                status.filter(each -> !each.hasEnded()).isPresent() && waited < MAX_WAIT_MINUTES;
                waited++) {
            deployment.advance(Duration.ofMinutes(1).toMillis());
            status = shop.status(number);
        }
        if (!acknowledged(Trade.PURCHASE, number).isEmpty()) {
            expect(Aspect.ACKNOWLEDGED_TRADE, subject, true, status.isPresent());
        }
        expect(
                Aspect.SAGA,
                subject + " " + status,
                true,
                status.map(SagaStatus::hasEnded).orElse(true));
        int moved = status.filter(each -> each.phase() == SagaStatus.Phase.COMPLETED)
                        .isPresent()
                ? 1
                : 0;
        expect(Aspect.SAGA, subject + " " + status, List.of(-moved, moved), shop.bookings(number));
    }

    private void auditAccount(Shop shop, int number) {
        var subject = "account " + number;
        var sales = shop.sales(number);
        var history = shop.history(number);
        var lost = acknowledged(Trade.SELL, number).stream()
                .filter(id -> !sales.all().contains(id))
                .toList();
        expect(Aspect.ACKNOWLEDGED_TRADE, subject, List.of(), lost);
        expect(Aspect.VIEW, subject, sales.all().size(), shop.salesInView(number));
        expect(
                Aspect.LOG,
                subject,
                sales.all(),
                history.stream().map(Shop.Logged::sale).toList());
        expect(Aspect.PROJECTION, subject, sales.all(), report.sales(number));
        // An erasure rewrites the log before its commit, so one that has failed may have taken effect there.
        boolean hasFailedErasure = erasures.getOrDefault(number, 0)
                > acknowledged(Trade.ERASE, number).size();
        for (int at = 0; at < history.size(); at++) {
            var logged = history.get(at);
            boolean isErased =
                    at < sales.erased() || hasFailedErasure && logged.buyer().isEmpty();
            expect(Aspect.ERASURE, subject, isErased ? "" : Shop.buyer(logged.sale()), logged.buyer());
        }
        sales.all().subList(0, sales.erased()).forEach(sale -> erasedBuyers.add(Shop.buyer(sale)));
    }

    private List<Integer> acknowledged(Trade trade, int number) {
        return acknowledged.entrySet().stream()
                .filter(each ->
                        each.getValue().trade() == trade && each.getValue().number() == number)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    private void expect(Aspect aspect, String subject, Object expected, Object actual) {
        audits.add(new Audited(recorder.now(), aspect, subject, expected, actual));
    }
}
