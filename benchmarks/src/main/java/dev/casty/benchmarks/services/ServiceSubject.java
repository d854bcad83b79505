package dev.casty.benchmarks.services;

import dev.casty.benchmarks.fork.Timing;
import dev.casty.benchmarks.page.NumberFormats;
import java.nio.file.Path;
import java.util.function.Function;

/** The rows of the table, and the program that measures one of them in a fork. */
enum ServiceSubject {
    OF("`of` for an active actor", "`actor(name, spec)`", "ns"),
    EVENT("a change with an event", "a change", "us"),
    ONCE("an ask with `once(id)`", "an ask", "us"),
    CALL("a call between durable actors", "an ask", "us"),
    SAGAS("a step of 512 three-step sagas on PostgreSQL", "a step of DBOS", "us"),
    FAN_OUT("CPU time per call of a step with 1,000 calls", "with 100 calls", "us"),
    PAGE("a page of 50 from a view of a million actors", "an indexed query", "us"),
    VIEW("database CPU time of a change with a view of two indexes", "without a view", "us"),
    LOG("database CPU time of a change with a logged event", "without an event", "us"),
    REBUILD("an event of a rebuild", "one transaction per event", "us"),
    READERS("an event with 10,000 readers on another node", "with one reader", "bytes"),
    EVENT_MANY("a change with an event, 512 in flight", "a change", "us"),
    ONCE_MANY("an ask with `once(id)`, 512 in flight", "an ask", "us"),
    CALL_MANY("a call, 512 in flight", "an ask", "us");

    private static final int IN_FLIGHT = 512;

    final String title;
    final String baseline;
    final String unit;

    ServiceSubject(String title, String baseline, String unit) {
        this.title = title;
        this.baseline = baseline;
        this.unit = unit;
    }

    /** The arguments are the subject, a folder for its journal, the number of actors in a view, and the {@link Timing}. */
    public static void main(String[] args) throws Exception {
        var folder = Path.of(args[1]);
        var timing = Timing.parseTrailing(args);
        switch (valueOf(args[0])) {
            case OF -> {
                try (var accounts = new LocalAccounts(folder, IN_FLIGHT)) {
                    new AlternatingRounds(timing, System::nanoTime)
                            .compare(accounts::lookUpByKey, accounts::lookUpByName);
                }
            }
            case EVENT -> compareWithAsk(LocalAccounts::askWithEvent, 1, folder, timing);
            case ONCE -> compareWithAsk(LocalAccounts::askOnce, 1, folder, timing);
            case CALL -> compareWithAsk(LocalAccounts::call, 1, folder, timing);
            case SAGAS -> PostgresSagas.compare(timing);
            case FAN_OUT -> PostgresSagas.compareFanOuts(timing);
            case PAGE -> onPostgres(timing, each -> each.comparePages(Integer.parseInt(args[2])));
            case VIEW -> onPostgres(timing, PostgresReadModels::compareViewWrites);
            case LOG -> onPostgres(timing, PostgresReadModels::compareLogWrites);
            case REBUILD -> onPostgres(timing, PostgresReadModels::compareRebuilds);
            case READERS -> RemoteReaders.compare(timing);
            case EVENT_MANY -> compareWithAsk(LocalAccounts::askWithEvent, IN_FLIGHT, folder, timing);
            case ONCE_MANY -> compareWithAsk(LocalAccounts::askOnce, IN_FLIGHT, folder, timing);
            case CALL_MANY -> compareWithAsk(LocalAccounts::call, IN_FLIGHT, folder, timing);
        }
    }

    private interface Comparison {
        void run(PostgresReadModels models) throws Exception;
    }

    private static void onPostgres(Timing timing, Comparison comparison) throws Exception {
        try (var models = new PostgresReadModels(timing)) {
            comparison.run(models);
        }
    }

    private static void compareWithAsk(
            Function<LocalAccounts, Integer> subject, int inFlight, Path folder, Timing timing) throws Exception {
        try (var accounts = new LocalAccounts(folder, inFlight)) {
            new AlternatingRounds(timing.withWarmUpFactor(10), System::nanoTime)
                    .compare(() -> subject.apply(accounts), accounts::askPlainly);
        }
    }

    /** Formats a cost in this row's unit. It is measured in nanoseconds or bytes. */
    String format(double cost) {
        return NumberFormats.digits(unit.equals("us") ? cost / 1e3 : cost);
    }
}
