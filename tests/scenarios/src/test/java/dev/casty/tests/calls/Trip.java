package dev.casty.tests.calls;

import dev.casty.ReplyTo;
import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A saga that books a place with each of several agencies, or with none. */
@Actor
@Durable
final class Trip {
    record Plan(String name, List<AgencyRef> agencies) {}

    record Itinerary(boolean isBooked, List<Integer> numbers) {}

    // region saga
    List<AgencyRef> agencies = new ArrayList<>();
    List<Integer> numbers = new ArrayList<>();

    @Nullable
    ReplyTo<Itinerary> customer;

    @On
    void plan(Plan plan, ReplyTo<Itinerary> replyTo, TripContext ctx) {
        customer = replyTo;
        agencies.addAll(plan.agencies());
        ctx.call(agencies.getFirst(), new Agency.Book(plan.name()));
    }

    @OnResult(Agency.class)
    void booked(Agency.Book call, Result<Integer> result, TripContext ctx) {
        switch (result) {
            case Result.Done<Integer>(var number) -> {
                numbers.add(number);
                if (numbers.size() < agencies.size()) {
                    ctx.call(agencies.get(numbers.size()), call);
                } else {
                    answer(true);
                }
            }
            case Result.Refused<Integer> _ -> cancel(call.trip(), numbers.size(), ctx);
            // The last step may have taken effect, so it is canceled too.
            case Result.Unknown<Integer> _ -> cancel(call.trip(), numbers.size() + 1, ctx);
        }
    }

    private void cancel(String trip, int steps, TripContext ctx) {
        agencies.subList(0, steps).forEach(each -> ctx.compensate(each).send(new Agency.Cancel(trip)));
        answer(false);
    }

    private void answer(boolean isBooked) {
        Objects.requireNonNull(customer).send(new Itinerary(isBooked, List.copyOf(numbers)));
        customer = null;
    }
    // endregion saga
}
