package dev.casty.tests.limits;

import dev.casty.annotation.Keyed;
import dev.casty.annotation.Limit;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Retry;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

@Saga
@Keyed(value = "limits.invoice", idle = "200ms")
abstract class Invoice {
    /** A large invoice takes many places in a queue, so that a few invoices fill it. */
    record Issue(int bytes) {}

    /** Records the numbers of the invoices. */
    static final class Bank {
        final List<Integer> charged = Collections.synchronizedList(new ArrayList<>());
        final List<Integer> released = Collections.synchronizedList(new ArrayList<>());
        final List<Integer> activated = Collections.synchronizedList(new ArrayList<>());
        boolean isDown;
    }

    private final int number;
    String document = "";

    Invoice(int number, @Provided Bank bank) {
        this.number = number;
        bank.activated.add(number);
    }

    @Start
    void issue(Issue issue) {
        document = "x".repeat(issue.bytes());
    }

    @Step(undo = "release")
    void reserve() {}

    void release(@Provided Bank bank) {
        bank.released.add(number);
    }

    @Step(undo = "refund")
    @Limit(name = "bank", starts = 1, per = "1s")
    @Retry(initialBackoff = "6h", maxBackoff = "6h")
    void charge(@Provided Bank bank) {
        if (bank.isDown) {
            throw new IllegalStateException("the bank is down");
        }
        bank.charged.add(number);
    }

    void refund(@Provided Bank bank) {}
}
