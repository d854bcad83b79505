package dev.casty.tests.transactions.contention;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.RequestConflictException;
import dev.casty.journal.FileJournal;
import dev.casty.postgres.PostgresJournal;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * A single process that reads the numbers of requests, runs each until it has an answer, and prints that. The number determines the
 * request, so the next process can repeat it. The argument is a JDBC URL or the folder of a file journal.
 */
final class CashierProcess {
    static final int PURSES = 10;

    /** Of this many consecutive requests, the first is an audit, one is a plain read, one is refused, and the others are transfers. */
    static final int CYCLE = 50;

    private CashierProcess() {}

    public static void main(String[] args) {
        var system = ActorSystem.builder()
                .journal(args[0].startsWith("jdbc:") ? PostgresJournal.at(args[0]) : FileJournal.at(Path.of(args[0])))
                .build();
        new BufferedReader(new InputStreamReader(System.in, UTF_8))
                .lines()
                .forEach(each -> Thread.startVirtualThread(() -> answer(system, Integer.parseInt(each))));
        Runtime.getRuntime().halt(0);
    }

    private static void answer(ActorSystem system, int request) {
        while (true) {
            try {
                System.out.println("answer " + request + " " + execute(system, request));
                return;
            } catch (RequestConflictException e) {
                System.out.println("wrong " + request + " " + e);
                return;
            } catch (AskException e) {
                System.out.println("failed " + request + " " + e.toString().replace('\n', ' '));
                LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
            }
        }
    }

    private static List<Access> execute(ActorSystem system, int request) {
        var random = new SplittableRandom(request);
        var purses = new ArrayList<>(IntStream.range(0, PURSES)
                .mapToObj(each -> PurseRef.of(system, each))
                .toList());
        Collections.shuffle(purses, random);
        var from = purses.get(0);
        var to = purses.get(1);
        long cents = random.nextLong(1, 1_000_000);
        var transfer = system.transaction(from, to).once("request-" + request);
        try {
            return switch (request % CYCLE) {
                case 0 ->
                    system.transaction(purses)
                            .call(tx -> purses.stream()
                                    .map(each -> each.within(tx).ask(new Purse.Read()))
                                    .toList());
                case CYCLE / 3 -> List.of(from.ask(new Purse.Read()));
                default ->
                    transfer.call(tx -> {
                        var credit = to.within(tx).ask(new Purse.Book(cents, "", Purse.Echo.NONE));
                        if (request % CYCLE == CYCLE / 2) {
                            from.within(tx).ask(new Purse.Decline());
                        }
                        return List.of(credit, from.within(tx).ask(new Purse.Book(-cents, "", Purse.Echo.NONE)));
                    });
            };
        } catch (Declined e) {
            return List.of(Access.parse(String.valueOf(e.getMessage())));
        }
    }
}
