package dev.casty.tests.workflows;

import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toSet;

import dev.casty.ActorSystem;
import dev.casty.Health;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport;
import dev.casty.inspect.Operations;
import dev.casty.saga.Resolve;
import dev.casty.saga.StepInterceptor;
import dev.casty.telemetry.StuckEffect;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** The application around one saga class. It sends requests through its nodes in turn, and reads their outcomes. */
final class Application {
    private static final Duration POLL = Duration.ofMillis(100);

    /** What an operator sees before any saga is activated by a query. */
    record Overview(Set<String> reportedPaths, Set<String> unsettledPaths, List<EffectReport> deadLetters) {}

    private final SagaShape saga;
    private final Deployment deployment;
    private final Troubles troubles;
    private final BookingService service;
    private Client client;
    private boolean isOnSecondRelease;
    private int requests;

    Application(SagaShape saga, Deployment deployment, CompiledRelease release) {
        this.saga = saga;
        this.deployment = deployment;
        client = release.client(saga);
        troubles = new Troubles(deployment::now);
        service = new BookingService(troubles);
        deployment.provide(Troubles.class, troubles);
        deployment.provide(StepInterceptor.class, troubles);
        deployment.provide(BookingService.class, service);
    }

    History add(Run run) {
        return troubles.add(run);
    }

    void deploy(CompiledRelease release, boolean isGraceful) {
        deployment.deploy(release, isGraceful, troubles::secondReleaseIsRunning);
        client = release.client(saga);
        isOnSecondRelease = true;
    }

    void send(Script.Request request, History history) {
        var key = history.run.key();
        var id = "request" + requests;
        history.note(request.toString());
        switch (request) {
            case Script.Start start -> {
                history.startedOnSecondRelease = isOnSecondRelease;
                start(history);
            }
            case Script.Signal(var _, int step, boolean approves) -> {
                history.isOpposed |= !approves;
                onReply(client.signal(node(), key, id, step, approves), request, history, () -> {
                    if (approves) {
                        history.accepted.add(saga.steps().get(step).name());
                    }
                });
            }
            case Script.DeliveredSignal(var _, int step) ->
                onReply(
                        client.deliverSignal(node(), key, id, step),
                        request,
                        history,
                        () -> history.accepted.add(saga.steps().get(step).name()));
            case Script.Cancellation(var _, boolean aborts) -> {
                history.isOpposed = true;
                onReply(client.cancel(node(), key, aborts), request, history, () -> history.hasAcceptedCancel = true);
            }
            case Script.Audit _ -> {
                if (history.isStarted) {
                    client.audit(node(), key);
                }
            }
        }
    }

    /** Sends the start, which is idempotent. */
    void start(History history) {
        var run = history.run;
        onReply(
                client.start(node(), run.key(), run.id(), run.skipped()),
                new Script.Start(run.id()),
                history,
                () -> history.isStarted = true);
    }

    void resolve(History history, String step, Run.Decision decision) {
        history.note("the operator decides: " + decision + " " + step);
        client.saga(node(), history.run.key())
                .as(Resolve.class)
                .send(new Resolve(step, Resolve.Action.valueOf(decision.name())));
    }

    /** Makes the booking of a step unless it exists, as an operator does before skipping the step. */
    void bookByHand(Run run, StepShape step) {
        var leg = step.legs().getLast();
        if (!service.bookings(run.id()).containsKey(leg)) {
            service.book(run.id() + "/" + leg, run.id(), leg);
        }
    }

    Overview overview() {
        var listed = deployment.nodes().stream()
                .filter(each -> each.health().reasons().stream().anyMatch(Health.Reason::isWarning))
                .flatMap(each -> each.inspector().stuckEffects().stream())
                .collect(partitioningBy(
                        each -> each.lastCause().startsWith("may have left work half done"),
                        mapping(StuckEffect::sender, toSet())));
        return new Overview(
                listed.getOrDefault(false, Set.of()),
                listed.getOrDefault(true, Set.of()),
                saga.awaits().isEmpty() ? List.of() : deadLetters());
    }

    Outcome outcome(Run run, Overview overview) {
        var node = node();
        var status = client.status(node, run.key());
        var effects = new TreeMap<>(client.balances(node, run.id()));
        effects.putAll(service.bookings(run.id()));
        var deadLetters = saga.awaits().stream()
                .filter(step -> overview.deadLetters().stream()
                        .anyMatch(each -> each.actor().endsWith("-" + run.key())
                                && each.message().endsWith("Signal" + step.number())))
                .map(StepShape::name)
                .collect(toSet());
        Predicate<String> isOfRun = path -> path.endsWith(saga.className() + "-" + run.key());
        return new Outcome(
                status,
                effects,
                client.received(node, run.key()),
                deadLetters,
                overview.reportedPaths().stream().anyMatch(isOfRun),
                overview.unsettledPaths().stream().anyMatch(isOfRun),
                isOnSecondRelease);
    }

    private List<EffectReport> deadLetters() {
        var page = node().inspector()
                .operations()
                .effects(EffectFilter.all().withStatus(EffectReport.Status.DEAD_LETTER), "", Operations.MAX_LIMIT);
        var deadline = deployment.now().plus(Client.TIMEOUT);
        while (!page.isDone() && deployment.now().compareTo(deadline) < 0) {
            deployment.advance(POLL);
        }
        return page.resultNow().effects();
    }

    private ActorSystem node() {
        var nodes = deployment.nodes();
        return nodes.get(requests++ % nodes.size());
    }

    private static void onReply(CompletionStage<?> reply, Script.Request request, History history, Runnable accepted) {
        var _ = reply.whenComplete((value, failure) -> {
            history.note(request + " returns " + (failure == null ? value : failure));
            if (failure == null) {
                accepted.run();
            }
        });
    }
}
