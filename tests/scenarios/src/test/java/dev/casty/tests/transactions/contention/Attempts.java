package dev.casty.tests.transactions.contention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.RequestConflictException;
import dev.casty.transaction.TransactionAbortedException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/** The outcomes reported to the callers of one order. Only an order with an id has several callers. */
final class Attempts {
    final Order order;

    private final LongSupplier clock;
    private final long began;
    private final Set<List<Access>> answers = new LinkedHashSet<>();
    private final List<RuntimeException> failures = new ArrayList<>();
    private long answered = SerialOrder.NEVER;
    private int started;

    Attempts(Order order, LongSupplier clock) {
        this.order = order;
        this.clock = clock;
        began = clock.getAsLong();
    }

    void makeOne(ActorSystem system) {
        started++;
        try {
            var answer = order.execute(system);
            if (!answer.isEmpty()) {
                answers.add(answer);
                answered = Math.min(answered, clock.getAsLong());
            }
        } catch (RuntimeException e) {
            failures.add(e);
        }
    }

    List<RuntimeException> failures() {
        return failures;
    }

    /**
     * Compares the answers with the final statements, and returns the order and its echo as operations.
     *
     * @param losesMessages whether a fault may have dropped a plain message
     */
    List<SerialOrder.Operation> check(List<Purse.Line> statements, boolean losesMessages) {
        var booked = bookings(statements, order.name());
        var echoes = bookings(statements, Purse.echoOf(order.name()));
        assertThat(answers).as("the answers to %s", order).hasSizeLessThan(2);
        assertThat(failures).as("the failures of %s", order).noneMatch(RequestConflictException.class::isInstance);
        assertThat(booked.size()).as("the bookings of %s", order).isIn(0, order.kind().bookings);
        var accesses = answers.stream().findFirst().orElse(booked);
        assertThat(booked)
                .as("the bookings of %s", order)
                .containsExactlyInAnyOrderElementsOf(
                        accesses.stream().filter(Access::isWrite).toList());
        if (failures.stream()
                        .filter(TransactionAbortedException.class::isInstance)
                        .count()
                == started) {
            assertThat(booked).as("the bookings of the aborted %s", order).isEmpty();
        } else if (order.kind() == Order.Kind.PLAIN_SEND && !losesMessages) {
            assertThat(booked).as("the bookings of %s", order).isNotEmpty();
        }
        int most = booked.isEmpty() || order.echo() == Purse.Echo.NONE ? 0 : 1;
        boolean mustEcho = switch (order.echo()) {
            case DELIVERY, REMINDER -> true;
            case SEND -> !losesMessages;
            case NONE, TIMER -> false;
        };
        assertThat(echoes.size()).as("the echoes of %s", order).isBetween(mustEcho ? most : 0, most);
        return List.of(
                new SerialOrder.Operation(order.name(), began, answered, accesses),
                new SerialOrder.Operation(Purse.echoOf(order.name()), began, SerialOrder.NEVER, echoes));
    }

    private static List<Access> bookings(List<Purse.Line> statements, String memo) {
        return statements.stream()
                .filter(each -> each.memo().equals(memo))
                .map(Purse.Line::access)
                .toList();
    }
}
