package dev.casty.tests.transactions.contention;

import dev.casty.ActorSystem;
import dev.casty.transaction.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;

/**
 * An operation of a {@link Rush}.
 *
 * @param purses all purses in a random order, of which it uses the first ones
 */
record Order(
        String name, Kind kind, List<Integer> purses, long cents, boolean hasId, Purse.Echo echo, Duration timeout) {
    static final int PURSES = 4;

    /** The purse that every transaction with a ticket holds. */
    private static final int GUARD = 0;

    enum Kind {
        TRANSFER(2),
        /** A transfer that also reads a third purse. */
        CHECKED_TRANSFER(2),
        AUDIT(0),
        /** A booking, followed by another purse's refusal. */
        REFUSAL(0),
        /** A transfer whose block throws at the end. */
        EXCEPTION(0),
        /** A booking, followed by the failure of another purse's handler. */
        FAILURE(0),
        /** Uses the voucher, and books the number of that use. */
        VOUCHER(1),
        /** Counts the tickets with queries, issues one, and books its number. */
        TICKET(1),
        PLAIN_READ(0),
        PLAIN_ASK(1),
        PLAIN_SEND(1);

        final int bookings;

        Kind(int bookings) {
            this.bookings = bookings;
        }
    }

    static Order random(int number, List<Kind> kinds, int idsOfFour, Random random) {
        var kind = random.nextBoolean() ? Kind.TRANSFER : kinds.get(random.nextInt(kinds.size()));
        var purses = new ArrayList<>(IntStream.range(0, PURSES).boxed().toList());
        Collections.shuffle(purses, random);
        boolean isRepeatable = EnumSet.of(
                        Kind.TRANSFER, Kind.CHECKED_TRANSFER, Kind.REFUSAL, Kind.VOUCHER, Kind.PLAIN_ASK)
                .contains(kind);
        var echoes = Purse.Echo.values();
        return new Order(
                kind + "-" + number,
                kind,
                purses,
                random.nextLong(1, 1_000_000),
                isRepeatable && random.nextInt(4) < idsOfFour,
                random.nextInt(4) == 0 ? echoes[random.nextInt(echoes.length)] : Purse.Echo.NONE,
                Duration.ofMillis(random.nextInt(12) == 0 ? random.nextInt(1, 40) : 5_000));
    }

    /** Returns the accesses that the answer reveals, or none if the caller gets no answer. Blocks. */
    List<Access> execute(ActorSystem system) {
        var first = purse(system, 0);
        return switch (kind) {
            case PLAIN_READ -> List.of(first.ask(new Purse.Read()));
            case PLAIN_ASK -> List.of(hasId ? first.once(name).ask(booking(cents)) : first.ask(booking(cents)));
            case PLAIN_SEND -> {
                first.send(booking(cents));
                yield List.of();
            }
            default -> transact(system);
        };
    }

    private List<Access> transact(ActorSystem system) {
        var first = purse(system, 0);
        var builder = switch (kind) {
            case VOUCHER -> system.transaction(first, VoucherRef.of(system, 0));
            case TICKET ->
                system.transaction(first, PurseRef.of(system, GUARD), BoothRef.of(system, purses.getFirst()));
            case AUDIT, CHECKED_TRANSFER -> system.transaction(first, purse(system, 1), purse(system, 2));
            default -> system.transaction(first, purse(system, 1));
        };
        var seen = new ArrayList<Access>();
        try {
            (hasId ? builder.once(name) : builder).timeout(timeout).run(tx -> block(system, tx, seen));
            return seen;
        } catch (Declined e) {
            seen.add(Access.parse(String.valueOf(e.getMessage())));
        } catch (CancellationException _) {
            // The block's own exception is an answer too.
        }
        return seen.stream().map(Access::asRead).toList();
    }

    private void block(ActorSystem system, Transaction tx, List<Access> seen) {
        seen.clear();
        if (kind == Kind.AUDIT) {
            IntStream.range(0, 3)
                    .forEach(each -> seen.add(purse(system, each).within(tx).ask(new Purse.Read())));
            return;
        }
        long amount = switch (kind) {
            case VOUCHER -> VoucherRef.of(system, 0).within(tx).ask(new Voucher.Use());
            case TICKET -> issueTicket(system, tx);
            default -> cents;
        };
        seen.add(purse(system, 0).within(tx).ask(booking(amount)));
        var second = purse(system, 1);
        switch (kind) {
            case VOUCHER, TICKET -> {}
            case REFUSAL -> second.within(tx).ask(new Purse.Decline());
            case FAILURE -> second.within(tx).ask(new Purse.Fail());
            default -> seen.add(second.within(tx).ask(new Purse.Book(-cents, name, Purse.Echo.NONE)));
        }
        if (kind == Kind.CHECKED_TRANSFER) {
            seen.add(purse(system, 2).within(tx).ask(new Purse.Read()));
        } else if (kind == Kind.EXCEPTION) {
            throw new CancellationException();
        }
    }

    private int issueTicket(ActorSystem system, Transaction tx) {
        int issued = purses.stream()
                .mapToInt(each ->
                        (int) BoothRef.of(system, each).history().stream().count())
                .sum();
        BoothRef.of(system, purses.getFirst()).within(tx).ask(new Booth.Issue());
        return issued + 1;
    }

    private Purse.Book booking(long amount) {
        return new Purse.Book(amount, name, echo);
    }

    private PurseRef purse(ActorSystem system, int position) {
        return PurseRef.of(system, purses.get(position));
    }
}
