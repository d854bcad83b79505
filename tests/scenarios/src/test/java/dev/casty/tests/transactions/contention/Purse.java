package dev.casty.tests.transactions.contention;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** An account that reveals the order of its bookings. */
@Actor(refusals = Declined.class)
@Durable
@Keyed("tx_purse")
final class Purse {
    /** How a booking causes another one. */
    enum Echo {
        NONE,
        SEND,
        DELIVERY,
        REMINDER,
        TIMER
    }

    /** The statement lists a booking unless its memo is empty. */
    record Book(long cents, String memo, Echo echo) {}

    record Read() {}

    record Decline() {}

    record Fail() {}

    record GetStatement() {}

    record Line(String memo, Access access) {}

    final int number;
    int version;
    long balance;
    List<Line> statement = new ArrayList<>();

    Purse(int number) {
        this.number = number;
    }

    static String echoOf(String memo) {
        return "echo of " + memo;
    }

    @On
    Access book(Book book, PurseContext ctx) {
        var access = new Access(number, version++, balance, book.cents());
        balance += book.cents();
        if (!book.memo().isEmpty()) {
            statement.add(new Line(book.memo(), access));
        }
        var echo = new Book(1, echoOf(book.memo()), Echo.NONE);
        switch (book.echo()) {
            case NONE -> {}
            case SEND -> PurseRef.of(ctx, number ^ 1).send(echo);
            case DELIVERY -> ctx.deliverTo(PurseRef.of(ctx, number ^ 1)).send(echo);
            case REMINDER -> ctx.remind(book.memo(), Duration.ofMillis(20), echo);
            case TIMER -> ctx.schedule(Duration.ofMillis(1), echo);
        }
        return access;
    }

    @On
    Access read(Read read) {
        return new Access(number, version, balance, 0);
    }

    @On
    void decline(Decline decline) {
        throw new Declined(new Access(number, version, balance, 0).toString());
    }

    @On
    void fail(Fail fail) {
        balance++;
        throw new IllegalStateException("a bug");
    }

    @On
    List<Line> statement(GetStatement question) {
        return List.copyOf(statement);
    }
}
