package dev.casty.tests.guarantees.market;

import dev.casty.AskException;
import dev.casty.MailboxFullException;
import dev.casty.saga.SagaStatus;
import dev.casty.tests.guarantees.program.Way;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** Makes the sales of a run's floods, and compares what their callers were told with what the stalls have stored. */
public final class Receipts {
    private final List<Receipt> all = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private long shedRequests;
    private long withdrawnCalls;

    /** A request to a node that was killed never completes. */
    private record Receipt(Sale sale, Way way, List<CompletableFuture<Integer>> attempts) {
        boolean hasSucceeded() {
            return attempts.stream().anyMatch(each -> each.state() == Future.State.SUCCESS);
        }
    }

    public int size() {
        return all.size();
    }

    public long shedRequests() {
        return shedRequests;
    }

    public long withdrawnCalls() {
        return withdrawnCalls;
    }

    public void start(Market market, Sale sale, Way way) {
        var receipt = new Receipt(sale, way, new ArrayList<>());
        all.add(receipt);
        switch (way) {
            case ASK -> receipt.attempts.add(market.ask(sale));
            case ONCE -> receipt.attempts.add(market.askOnce(sale, sale.timeout()));
            case CALL -> market.startVisit(sale);
            default -> throw new IllegalArgumentException("a flood has no " + way);
        }
    }

    /** Repeats an earlier sale if it has an id. The repetition of one that has succeeded must not be told that it had no effect. */
    public void repeat(Market market, int number) {
        var receipt = all.get(number);
        if (receipt.way == Way.ONCE) {
            boolean hasSucceeded = receipt.hasSucceeded();
            var attempt = market.askOnce(receipt.sale, receipt.sale.timeout());
            receipt.attempts.add(attempt);
            var _ = attempt.whenComplete((_, failure) -> {
                if (hasSucceeded && wasShed(attempt)) {
                    problems.add("the repetition of " + receipt.sale + " was shed, although it has succeeded");
                }
            });
        }
    }

    /** Whether every saga has ended or waits for an operator. */
    public boolean haveSettled(Market market) {
        return all.stream()
                .filter(each -> each.way == Way.CALL)
                .flatMap(each -> market.visit(each.sale).stream())
                .allMatch(each -> each.hasEnded() || each.needsOperator());
    }

    /** Repeats every sale with an id once more, with time enough, and waits for each. */
    public void repeatAll(Market market) {
        for (var each : all) {
            if (each.way == Way.ONCE) {
                each.attempts.add(market.askOnce(each.sale, Market.PATIENCE));
                each.attempts.getLast().join();
            }
        }
    }

    /** Returns what is wrong. The system must be quiet. */
    public List<String> check(Market market) {
        shedRequests = 0;
        withdrawnCalls = 0;
        Map<Integer, List<Integer>> stalls = new HashMap<>();
        for (var each : all) {
            var stored = stalls.computeIfAbsent(each.sale.stall(), market::sales);
            int times = Collections.frequency(stored, each.sale.number());
            if (times > 1) {
                problems.add(each.sale + " has taken effect " + times + " times");
            } else if (each.way == Way.CALL) {
                checkCall(
                        each.sale,
                        market.visit(each.sale).map(SagaStatus::phase).orElse(null),
                        times);
            } else {
                checkRequest(each, stored.indexOf(each.sale.number()));
            }
        }
        return List.copyOf(problems);
    }

    private void checkCall(Sale sale, SagaStatus.@Nullable Phase phase, int times) {
        withdrawnCalls += phase == SagaStatus.Phase.UNDONE ? 1 : 0;
        if (phase != SagaStatus.Phase.RUNNING && times != (phase == SagaStatus.Phase.COMPLETED ? 1 : 0)) {
            problems.add(
                    "the saga of " + sale + " is " + phase + ", but its call has taken effect " + times + " times");
        }
    }

    /** The position is -1 if the sale has had no effect. */
    private void checkRequest(Receipt receipt, int position) {
        shedRequests += receipt.attempts.stream().filter(Receipts::wasShed).count();
        if (position >= 0 && receipt.attempts.stream().allMatch(Receipts::wasNotProcessed)) {
            problems.add(receipt.sale + " has taken effect, although it was rejected");
        }
        for (var each : receipt.attempts) {
            if (each.state() == Future.State.SUCCESS && each.resultNow() != position) {
                problems.add(receipt.sale + " got the position " + each.resultNow() + ", but has " + position);
            }
        }
    }

    private static boolean wasShed(Future<?> attempt) {
        return attempt.state() == Future.State.FAILED && attempt.exceptionNow() instanceof MailboxFullException;
    }

    private static boolean wasNotProcessed(Future<?> attempt) {
        return attempt.state() == Future.State.FAILED
                && attempt.exceptionNow() instanceof AskException failure
                && !failure.mayHaveBeenProcessed();
    }
}
