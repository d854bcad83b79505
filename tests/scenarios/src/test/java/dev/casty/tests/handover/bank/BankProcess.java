package dev.casty.tests.handover.bank;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import dev.casty.NoReplyException;
import dev.casty.RequestConflictException;
import dev.casty.postgres.PostgresJournal;
import dev.casty.saga.GetResult;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.time.LocalTime;
import java.util.concurrent.Executors;

/**
 * Serves the requests on its standard input concurrently. Each line starts with a number, which its reply repeats. At
 * the end of the input, it finishes the open requests and shuts down, as a web server does.
 */
public final class BankProcess {
    public static final Duration LEASE = Duration.ofSeconds(2);

    /** The number of the unrequested reply that reports readiness. */
    public static final String READY = "0";

    private BankProcess() {}

    /** Takes the JDBC URL and the schema. */
    public static void main(String[] arguments) {
        var replies = System.out;
        System.setOut(System.err);
        var journal = PostgresJournal.at(arguments[0])
                .schema(arguments[1])
                .handover(true)
                .lease(LEASE);
        try (var system = ActorSystem.builder()
                        .journal(journal)
                        .askTimeout(Duration.ofSeconds(10))
                        .build();
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            replies.println(READY + " " + Request.DONE);
            new BufferedReader(new InputStreamReader(System.in, UTF_8))
                    .lines()
                    .forEach(line -> threads.execute(() -> {
                        var parts = line.split(" ", 2);
                        replies.println(parts[0] + " "
                                + reply(system, Request.parse(parts[1])).replace('\n', ' '));
                    }));
        }
    }

    private static String reply(ActorSystem system, Request request) {
        try {
            return execute(system, request).toString();
        } catch (OverLimit refusal) {
            return Request.REFUSED;
        } catch (RuntimeException e) {
            System.err.println(LocalTime.now() + " " + request + " failed: " + e + ", caused by " + e.getCause());
            boolean isFinal = e instanceof RequestConflictException || e instanceof NoReplyException;
            return (e instanceof AskException && !isFinal ? Request.FAILED : "") + e;
        }
    }

    private static Object execute(ActorSystem system, Request request) {
        var id = request.id();
        var source = AccountRef.of(system, request.source());
        var target = AccountRef.of(system, request.target());
        return switch (request.operation()) {
            case READ -> target.ask(new Account.CountEntries());
            case READ_IN_HANDLER ->
                ClerkRef.of(system, request.source()).once(id).ask(request);
            case STATEMENT -> target.ask(new Account.GetStatement());
            case DEPOSIT -> target.once(id).ask(new Account.Offer(id, request.amount()));
            case DELIVERY, ESCROW -> done(() -> source.once(id).ask(new Account.Pay(request)));
            case TRANSACTION ->
                system.transaction(source, target).once(id).call(tx -> {
                    source.within(tx).ask(new Account.Book(id, -request.amount()));
                    target.within(tx).ask(new Account.Offer(id, request.amount()));
                    return Request.DONE;
                });
            case SAGA -> {
                var transfer = TransferRef.of(system, id);
                transfer.once("start").ask(request);
                yield transfer.once("result").ask(new GetResult());
            }
            case TIP ->
                done(() -> TipJarRef.of(system, request.source()).once(id).ask(request));
            case EMPTY_JAR ->
                done(() -> TipJarRef.of(system, request.source()).once(id).ask(new TipJar.PayOut()));
            case RELEASE -> done(() -> EscrowRef.of(system, id).once(id).ask(new Escrow.Release()));
            case DELIVER_MAILS, CALL_MAILS ->
                done(() -> NewsletterRef.of(system, id).once(id).ask(request));
        };
    }

    private static String done(Runnable ask) {
        ask.run();
        return Request.DONE;
    }
}
