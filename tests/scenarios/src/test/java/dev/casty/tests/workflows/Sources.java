package dev.casty.tests.workflows;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The source files of a release: some saga classes, and the actors that they call. */
final class Sources {
    static final String PACKAGE = "flows";

    private static final String HEADER = """
        package flows;
        import dev.casty.*;
        import dev.casty.annotation.*;
        import dev.casty.saga.*;
        import dev.casty.tests.workflows.BookingService;
        import dev.casty.tests.workflows.Client;
        import dev.casty.tests.workflows.Troubles;
        import java.time.Duration;
        import java.util.*;
        import java.util.concurrent.CompletionStage;
        """;

    /** Each run has three accounts, which its steps share. An account keeps a balance for each leg. */
    private static final String ACCOUNT = """
        @Actor
        @Durable
        @Keyed("account")
        final class Account {
            record Change(String run, String leg, int amount) {}
            record Deposit(String run, String leg) {}
            record Refund(String run, String leg) {}
            record GetBalances() {}

            final transient Troubles troubles;
            Map<String, Integer> balances = new TreeMap<>();

            Account(String key, @Provided Troubles troubles) {
                this.troubles = troubles;
            }
            static String keyOf(String run, String leg) {
                return run + "." + Math.floorMod(leg.hashCode(), 3);
            }
            static Map<String, Integer> balances(ActorSystem node, String run) {
                var all = new TreeMap<String, Integer>();
                for (int i = 0; i < 3; i++) {
                    all.putAll(AccountRef.of(node, run + "." + i).ask(new GetBalances(), Client.TIMEOUT));
                }
                return all;
            }
            @On
            int change(Change change, AccountContext ctx) {
                try {
                    return add(change.run(), change.leg(), change.amount());
                } catch (Troubles.Declined e) {
                    ctx.refuse(new IllegalStateException("the account is frozen"));
                    return 0;
                }
            }
            @On
            @Retry(maxAttempts = Retry.UNLIMITED)
            void deposit(Deposit deposit) {
                add(deposit.run(), deposit.leg(), 1);
            }
            @On
            void refund(Refund refund) {
                add(refund.run(), refund.leg(), -1);
            }
            @On
            Map<String, Integer> getBalances(GetBalances query) {
                return new TreeMap<>(balances);
            }
            private int add(String run, String leg, int amount) {
                troubles.enter(run, amount > 0 ? leg : Troubles.undoOf(leg));
                return balances.merge(leg, amount, Integer::sum);
            }
        }
        """;

    private static final String GATEWAY = """
        @Actor
        @Keyed("gateway")
        final class Gateway {
            record Request(String id, String leg, boolean cancels) {}

            final String run;
            final BookingService service;

            Gateway(String run, @Provided BookingService service) {
                this.run = run;
                this.service = service;
            }
            @On
            @Retry(abortOn = Troubles.Declined.class)
            void request(Request request) {
                if (request.cancels()) {
                    service.cancel(request.id(), run, request.leg());
                } else {
                    service.book(request.id(), run, request.leg());
                }
            }
        }
        """;

    private Sources() {}

    /** Returns the source texts by file name. */
    static Map<String, String> of(List<SagaShape> sagas, boolean isSecondRelease) {
        var classes = new TreeMap<>(Map.of("Account", ACCOUNT, "Gateway", GATEWAY));
        sagas.forEach(each -> classes.putAll(new SagaWriter(each, isSecondRelease).classes()));
        var files = new TreeMap<String, String>();
        classes.forEach((name, text) -> files.put(PACKAGE + "/" + name + ".java", HEADER + text));
        return files;
    }
}
