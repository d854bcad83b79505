package dev.casty.runtime.operations;

import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport;
import dev.casty.inspect.Operations;
import dev.casty.inspect.RepairResult;
import dev.casty.runtime.cell.CellRepairs;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Erases an actor on an operator's request, scrubs the journals, and reports what is left. */
record OperatorErasure(Operations operations, Rewrites rewrites) {
    CompletableFuture<RepairResult> run(String name) {
        return rewrites.rewrite(List.of(name), 0)
                .thenCompose(outcomes -> outboxProblems(name)
                        .thenCompose(outbox -> operations
                                .scrub()
                                .thenApply(scrubbed -> result(outcomes, outbox, scrubbed.problems()))));
    }

    /** A deleted actor leaves nothing either, and its erasure must be complete. An unknown name is therefore only skipped. */
    private static RepairResult result(List<String> outcomes, List<String> outbox, List<String> scrub) {
        var problems = outcomes.stream()
                .filter(each -> !each.endsWith(CellRepairs.NOTHING_STORED))
                .toList();
        return new RepairResult(
                1 - outcomes.size(),
                outcomes.size() - problems.size(),
                problems.size(),
                Stream.of(problems, outbox, scrub).flatMap(List::stream).toList());
    }

    private CompletableFuture<List<String>> outboxProblems(String name) {
        var relay = rewrites.pathOf(Rewrites.OUTBOX_RELAY);
        if (relay.equals(Rewrites.OUTBOX_RELAY)) {
            return CompletableFuture.completedFuture(List.of()); // the program has no outbox
        }
        var path = rewrites.pathOf(name);
        var filter = EffectFilter.all().ofActor(relay).toReceiver(path).withStatus(EffectReport.Status.DEAD_LETTER);
        return operations
                .effects(filter, "", 1)
                .thenApply(page -> page.effects().isEmpty()
                        ? List.of()
                        : List.of(path + ": the outbox still has a dead letter for it. Resend or drop that"));
    }
}
