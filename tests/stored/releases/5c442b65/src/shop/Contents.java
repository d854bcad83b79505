package shop;

import static dev.casty.tests.stored.reader.Check.equal;
import static dev.casty.tests.stored.reader.Check.fails;
import static dev.casty.tests.stored.reader.Check.patiently;
import static dev.casty.tests.stored.reader.Check.soon;
import static shop.Agency.Reply.LATER;

import dev.casty.ActorRef;
import dev.casty.ActorSystem;
import dev.casty.NoReplyException;
import dev.casty.RequestConflictException;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport;
import dev.casty.inspect.RepairAction;
import dev.casty.journal.Journal;
import dev.casty.postgres.PostgresJournal;
import dev.casty.postgres.PostgresOutbox;
import dev.casty.stream.EventPosition;
import dev.casty.tests.stored.reader.Check;
import dev.casty.tests.stored.reader.Sql;
import dev.casty.tests.stored.reader.StoredJournal;
import java.sql.DriverManager;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The expected contents of each journal. Every stored deadline, reminder and retention period ends in 2020 or after
 * 2190. Effects with numbers from 100 on were pending.
 */
public record Contents(ActorSystem system, World world) {
    private static final String ODD_KEY = "a/b 50%,ü";
    private static final String ORDER = "/order-Paris%2C TX,-7,web,00000000-0000-0001-0000-000000000002,";
    private static final EffectFilter DEAD = EffectFilter.all().withStatus(EffectReport.Status.DEAD_LETTER);

    private OrderRef order(long year) {
        return OrderRef.of(system, new Order.Branch("Paris, TX", -7), Order.Channel.ONLINE, new UUID(1, 2), year);
    }

    private WalletRef wallet() {
        return WalletRef.of(system, "ada");
    }

    private ClerkRef clerk(String name) {
        return ClerkRef.of(system, name);
    }

    private LedgerRef ledger(String name) {
        return LedgerRef.of(system, name);
    }

    private AgencyRef agency(String name) {
        return AgencyRef.of(system, name);
    }

    private static Wallet.Credit tagged(String... tags) {
        return new Wallet.Credit("tea", 1, new LinkedHashSet<>(List.of(tags)));
    }

    private void hasPosted(String ledger, Integer... numbers) throws Exception {
        soon("ledger " + ledger, List.of(numbers), () -> ledger(ledger).ask(new Ledger.Read()));
    }

    private void hasFacts(String... names) throws Exception {
        soon(
                "handlers that have not run",
                List.of(),
                () -> Stream.of(names)
                        .filter(each -> !world.facts.containsKey(each))
                        .toList());
    }

    /** Returns the matching effects, once the listing is complete and has this many. */
    static List<EffectReport> effects(ActorSystem system, EffectFilter filter, int count) throws Exception {
        return patiently(() -> {
            var page = system.inspector().operations().effects(filter, "", 100).join();
            if (!page.gaps().isEmpty() || page.effects().size() != count) {
                throw new IllegalStateException("expected " + count + " effects for " + filter + ", found " + page);
            }
            return page.effects();
        });
    }

    static void repair(ActorSystem system, RepairAction action, EffectFilter filter) throws Exception {
        soon(
                "the problems of " + action + " " + filter,
                List.of(),
                () -> system.inspector()
                        .operations()
                        .repair(action, filter)
                        .join()
                        .problems());
    }

    void read(StoredJournal stored, Journal journal) throws Exception {
        var then = stored.facts();
        // Pending work resumes although nothing addresses its actors.
        String[] resumed = {
            "tally-101",
            "export-101",
            "tally-103",
            "export-103",
            "post-104",
            "file-105",
            "post-106",
            "charge-107",
            "result-108",
            "result-109"
        };
        hasFacts(resumed);
        hasFacts("ring-1", "result-3", "result-5");
        Stream.of(resumed).forEach(each -> equal(each, then.get(each), world.facts.get(each)));

        readKeys();
        readEvents(then);
        readRequests();
        readCalls();
        if (then.containsKey("post-116")) {
            readOutbox(then, new Sql(stored.place()), (PostgresJournal) journal);
        }
        readDeliveries(then);
    }

    private void readKeys() throws Exception {
        soon(
                "all orders",
                List.of(ORDER + 2019, ORDER + 2020),
                () -> OrderRef.all(system).map(Contents::name).sorted().toList());
        soon(
                "all wallets",
                List.of("/wallet-ada"),
                () -> WalletRef.all(system).map(Contents::name).toList());
        soon("a stored wallet", Optional.of(wallet()), () -> WalletRef.find(system, "ada"));
        soon("a deleted wallet", Optional.empty(), () -> WalletRef.find(system, ODD_KEY));
        equal("an escaped key", "/wallet-a%2Fb 50%25,ü", name(WalletRef.of(system, ODD_KEY)));
        soon(
                "a state that was migrated",
                "1900 cents from Ada in High Street",
                () -> order(2019).ask(new Order.Read()));
        soon(
                "a state that is migrated now",
                "2000 cents from Ada in High Street",
                () -> order(2020).ask(new Order.Read()));
    }

    private static String name(ActorRef ref) {
        return ref.path().substring(ref.path().indexOf('/'));
    }

    private void readEvents(Map<String, String> then) throws Exception {
        var statement = patiently(() -> wallet().ask(new Wallet.Read()));
        equal("the position", then.get("position-102"), statement.position().text());
        equal("a map that ignores case", 528, statement.forTea());
        var reader = Reader.of(wallet(), new EventPosition(then.get("position-24")));
        soon("retained events", "[25, 101, 102]", reader::summary);
        equal(
                "their positions",
                Stream.of(25, 101, 102)
                        .map(each -> then.get("position-" + each))
                        .toList(),
                reader.positions());
        soon(
                "events beyond keep",
                "[] EventPositionException",
                Reader.of(wallet(), new EventPosition(then.get("position-4")))::summary);

        equal("a new request", 28, wallet().once("new").ask(new Wallet.Credit("tea", 26)));
        soon("a new event", "[25, 101, 102, 26]", reader::summary);
        var credits = Stream.concat(IntStream.rangeClosed(1, 25).boxed(), Stream.of(101, 102, 26))
                .toList();
        soon("a follower", credits, () -> TallyRef.of(system, "tea").ask(new Tally.Read()));
        soon(
                "the follower of a deleted actor",
                List.of(103),
                () -> TallyRef.of(system, "cup").ask(new Tally.Read()));
    }

    private void readRequests() throws Exception {
        equal("a repeated request", 1, wallet().once("first").ask(tagged("new", "green", "loose")));
        fails(
                "its id with another message",
                RequestConflictException.class,
                () -> wallet().once("first").ask(tagged("green")));
        fails(
                "a repeated refusal",
                IllegalArgumentException.class,
                () -> wallet().once("refused").ask(new Wallet.Credit("tea", 0)));
        fails(
                "its id with another message",
                RequestConflictException.class,
                () -> wallet().once("refused").ask(new Wallet.Credit("tea", 1)));
        equal(
                "the latest number of a source",
                3,
                wallet().once("partition-0", 90).ask(new Wallet.Credit("tea", 3)));
        fails(
                "an earlier number",
                NoReplyException.class,
                () -> wallet().once("partition-0", 70).ask(new Wallet.Credit("tea", 2)));
        soon(
                "the number of credits",
                28,
                () -> wallet().ask(new Wallet.Read()).credits().size());
        equal(
                "an id in a tombstone",
                1,
                WalletRef.of(system, ODD_KEY).once("last").ask(new Wallet.Credit("cup", 103)));
        soon(
                "the deleted wallet",
                List.of(),
                () -> WalletRef.of(system, ODD_KEY).ask(new Wallet.Read()).credits());
        ledger("main").once("yesterday").ask(new Ledger.Post(4)); // expired, so there is no conflict

        var later = agency("desk").once("later").askAsync(new Agency.Book(6, LATER));
        agency("desk").once("confirm").ask(new Agency.Confirm(6));
        equal(
                "a request that was waiting for its reply",
                "ticket 6",
                later.toCompletableFuture().join());
        soon("it was handled once", List.of(6), () -> agency("desk").ask(new Agency.Read()));
    }

    private void readCalls() throws Exception {
        agency("open").once("confirm").ask(new Agency.Confirm(2));
        var results = List.of("107: charged", "1: ticket 1", "2: ticket 2", "3: unknown", "4: ticket 4", "5: ticket 5");
        soon("the results of pending calls", results, () -> clerk("caller").ask(new Clerk.Read()));
        soon(
                "a stored reply",
                List.of("108: ticket 108"),
                () -> clerk("unready").ask(new Clerk.Read()));
        soon(
                "a stored refusal",
                List.of("109: sold out"),
                () -> clerk("refused").ask(new Clerk.Read()));
        for (var each : Map.of(
                        "open", List.of(1, 2, 3), "down", List.of(4, 5), "done", List.of(108), "full", List.of(109))
                .entrySet()) {
            soon(
                    "the calls that agency " + each.getKey() + " has handled",
                    each.getValue(),
                    () -> agency(each.getKey()).ask(new Agency.Read()));
        }
    }

    /** The SQL is that of the guide's pages on keys and on the outbox. */
    private void readOutbox(Map<String, String> then, Sql sql, PostgresJournal journal) throws Exception {
        equal(
                "keys in SQL",
                List.of("ada 28"),
                sql.run("SELECT actor_key[1] || ' ' || jsonb_array_length(state->'credits') FROM casty_state WHERE"
                        + " type = 'shop.Wallet' AND state->'credits' <> '[]'"));
        equal(
                "a key with several parts",
                List.of("Paris, TX|-7|web|00000000-0000-0001-0000-000000000002|2019 1900"),
                sql.run("SELECT array_to_string(actor_key, '|') || ' ' || (state->>'total') FROM casty_state WHERE"
                        + " type = 'shop.Order' AND actor_key[5] = '2019'"));
        try (var outbox = PostgresOutbox.start(journal, system)) {
            hasPosted("outbox", 13, 15, 17, 18, 19);
            hasPosted("late", 116);
            equal("the id of a relayed message", then.get("post-116"), world.facts.get("post-116"));
            hasPosted("blocked");
            soon("unreadable messages", 1L, outbox::unreadableMessages);
            var ids = sql.run(
                    "SELECT id, enqueued_at, receiver, message_type, error FROM casty_outbox WHERE error IS NOT NULL");
            equal(
                    "the unreadable row",
                    List.of("2020 ledger-blocked shop.Removed"),
                    sql.run("SELECT concat_ws(' ', extract(year FROM enqueued_at), receiver, message_type) FROM"
                            + " casty_outbox WHERE error IS NOT NULL"));
            sql.run("DELETE FROM casty_outbox WHERE id = '" + ids.getFirst() + "'");
            hasPosted("blocked", 12);

            var dead = effects(system, DEAD.withId(then.get("post--14")), 1).getFirst();
            Check.that("the sender of " + dead, dead.actor().endsWith("/casty_outbox"));
            ledger("outbox").once("allow").ask(new Ledger.Allow(-14));
            repair(system, RepairAction.RESEND, EffectFilter.only(dead));
            hasPosted("outbox", 13, 15, 17, 18, 19, -14);
            try (var connection = DriverManager.getConnection(sql.url())) {
                connection.setAutoCommit(false);
                outbox.deliverTo(connection, ledger("outbox")).send(new Ledger.Post(20));
                connection.commit();
            }
            outbox.wake();
            hasPosted("outbox", 13, 15, 17, 18, 19, -14, 20);
        }
    }

    private void readDeliveries(Map<String, String> then) throws Exception {
        hasPosted("slow", 104, 3);
        hasPosted("desk", 105);
        hasPosted("heir", 106);
        soon("a deleted sender", Optional.empty(), () -> ClerkRef.find(system, "gone"));

        effects(system, DEAD, 2);
        var dead = effects(system, DEAD.withId(then.get("post--1")), 1).getFirst();
        equal(
                "a dead letter",
                "DELIVERY Clerk Ledger.Post 1 2020 true",
                String.join(
                        " ",
                        "" + dead.kind(),
                        dead.actorType(),
                        dead.message(),
                        "" + dead.attempts(),
                        ("" + dead.since()).substring(0, 4),
                        "" + dead.lastError().contains("overdrawn")));
        ledger("main").once("allow").ask(new Ledger.Allow(-1));
        repair(system, RepairAction.RESEND, EffectFilter.only(dead));
        repair(system, RepairAction.DROP, DEAD.withId(then.get("post--2")));
        clerk("poster").once("post").ask(new Clerk.Post(ledger("main"), 5));
        hasPosted("main", 1, 2, 4, -1, 5);
        equal("the id of a resent message", then.get("post--1"), world.facts.get("post--1"));
        effects(system, DEAD, 0);

        var reminder = effects(
                        system, EffectFilter.all().ofActor(clerk("sleeper").path()), 1)
                .getFirst();
        repair(system, RepairAction.FIRE, EffectFilter.only(reminder));
        soon(
                "the reminders",
                List.of("1: rung", "2: rung"),
                () -> clerk("sleeper").ask(new Clerk.Read()));
    }
}
