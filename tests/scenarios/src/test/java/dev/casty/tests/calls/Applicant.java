package dev.casty.tests.calls;

import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A keyed caller of {@link Approver}s, which keeps the results. */
@Actor
@Durable
@Keyed(value = "applicant", idle = "2s")
final class Applicant {
    /** Makes calls, which have no deadline if the timeout is null. */
    record Submit(String approver, int calls, @Nullable Duration timeout) {}

    record RequestQuotes(String approver, int calls, int length) {}

    record Escalate(String approver) {}

    record Leave() {}

    record Results() {}

    List<String> results = new ArrayList<>();

    Applicant(String name) {
        Objects.requireNonNull(name, "name");
    }

    @On
    void submit(Submit order, ApplicantContext ctx) {
        var approver = ApproverRef.of(ctx, order.approver());
        for (int number = 0; number < order.calls(); number++) {
            if (order.timeout() == null) {
                ctx.call(approver, new Approver.Apply(number));
            } else {
                ctx.call(approver, new Approver.Apply(number), order.timeout());
            }
        }
    }

    @On
    void requestQuotes(RequestQuotes order, ApplicantContext ctx) {
        for (int number = 0; number < order.calls(); number++) {
            ctx.call(ApproverRef.of(ctx, order.approver()), new Approver.Quote(order.length()));
        }
    }

    @On
    void escalate(Escalate order, ApplicantContext ctx) {
        ctx.call(ApproverRef.of(ctx, order.approver()), new Approver.Decide(Approver.Decision.APPROVE));
    }

    @On
    void leave(Leave order, ApplicantContext ctx) {
        ctx.deleteState();
    }

    @OnResult(Approver.class)
    void decided(Approver.Apply call, Result<Integer> result) {
        results.add(call.number() + ": " + result);
    }

    @OnResult(Approver.class)
    void quoted(Approver.Quote call, Result<String> result) {
        results.add(
                result instanceof Result.Done<String>(var quote) ? "quote of " + quote.length() : result.toString());
    }

    @OnResult(Approver.class)
    void escalated(Approver.Decide call, Result<Void> result) {
        results.add("escalated: " + result);
    }

    @On
    List<String> results(Results query) {
        return List.copyOf(results);
    }
}
