package dev.casty.tests.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.depth.CapturedLog;
import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Release;
import dev.casty.testkit.Simulation;
import dev.casty.tests.readmodels.Application;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A release that is rolled back to keeps the fields and components that it lacks, or refuses to lose them. */
@Slow
class UnknownDataTest {
    private static final String ACTORS = """
        @Actor @Durable @Keyed("wallet") @Emits(Wallet.Tip.class) %s
        final class Wallet {
            %s
            record Do(String what, String key) {}
            record Get() {}
            record History() {}
            record Quote() {}
            record Tips() {}
            record Shelf(List<Price> prices) {}
            record Credit(long cents%s) {}
            Map<String, Price> prices = new TreeMap<>();
            List<Price> history = new ArrayList<>();
            Shelf shelf = new Shelf(List.of());
            String tips = "";
            String padding = "";
            Credit voucher;
            boolean isStashing;
            boolean isOpen;
            boolean isForwarding;
            Price label;
            long credited;
            Wallet(String id) {}
            @On void on(Do order, WalletContext ctx) {
                switch (order.what()) {
                    case "price" -> { prices.put(order.key(), price(500)); history.add(price(500)); added(); }
                    case "replace" -> prices.put(order.key(), price(700));
                    case "remove" -> history.removeFirst();
                    case "rotate" -> { history.removeFirst(); history.add(price(500)); }
                    case "append" -> history.add(price(700));
                    case "prepend" -> history.addFirst(price(500));
                    case "voucher" -> voucher = credit();
                    case "stash" -> isStashing = !isStashing;
                    case "pad" -> padding = order.key().repeat(20_000);
                    case "open" -> isOpen = true;
                    case "pay" -> ctx.deliverTo(WalletRef.of(ctx.system(), "payee")).send(credit());
                    case "tip" -> ctx.deliverTo(WalletRef.of(ctx.system(), "payee")).send(tip());
                    case "forward" -> isForwarding = true;
                    case "label" -> label = price(500);
                    case "shelve" -> shelf = new Shelf(List.of(price(500), price(1), price(500)));
                    case "reverse" -> shelf = new Shelf(List.of(price(500), price(500), price(1)));
                    case "delete" -> ctx.deleteState();
                    default -> throw new IllegalArgumentException(order.what());
                }
            }
            @On String on(History history) { return this.history.toString(); }
            @On Credit on(Quote quote) { return credit(); }
            @On @Retry(maxAttempts = 12) void on(Credit credit, WalletContext ctx) {
                if (isStashing) { ctx.stash(); return; }
                if (!isOpen) throw new IllegalStateException("closed");
                credited += credit.cents();
            }
            @On String on(Tips question) { return tips; }
            @On @Retry(maxAttempts = 12) void on(Tip tip, WalletContext ctx) {
                if (isStashing) { ctx.stash(); return; }
                if (!isOpen) throw new IllegalStateException("closed");
                ctx.emit(tip);
                if (!isForwarding) tips += tip;
                else ctx.deliverTo(WalletRef.of(ctx.system(), "waiter")).send(tip);
            }
            @On String on(Get get) { return prices.values() + " " + history.size() + " " + credited + shown(); }
        }
        """;
    private static final String EARLIER = """
        %s record Price(long cents) {}
        static Price price(long cents) { return new Price(cents); }
        record Tip(long cents) {}
        static Tip tip() { return new Tip(3); }
        static Credit credit() { return new Credit(9); }
        void added() {}
        String shown() { return ""; }
        """;
    private static final String LATER = """
        record Price(long cents, String currency) {}
        record Tip(long cents, String currency) {}
        static Tip tip() { return new Tip(3, "JPY"); }
        long bonus;
        List<String> tags = new ArrayList<>();
        static Price price(long cents) { return new Price(cents, "JPY"); }
        static Credit credit() { return new Credit(9, "JPY"); }
        void added() { bonus += 5; tags.add("t"); }
        String shown() { return " " + bonus + tags; }
        """;
    private static final String COMMANDS = """
        case "get" -> WalletRef.of(system, words[1]).ask(new Wallet.Get());
        case "history" -> WalletRef.of(system, words[1]).ask(new Wallet.History());
        case "tips" -> WalletRef.of(system, words[1]).ask(new Wallet.Tips());
        case "quote" -> WalletRef.of(system, words[1]).once("quote").ask(new Wallet.Quote());
        case "do" -> { WalletRef.of(system, words[1]).ask(new Wallet.Do(words[2], words[words.length - 1])); yield ""; }
        """;
    private static final String WRITTEN =
            "[Price[cents=500, currency=JPY], Price[cents=500, currency=JPY]] 2 0 10[t, t]";
    private static final int PADDINGS = 40;

    private static Application earlier;
    private static Application later;
    private static Application dropping;

    private final MemoryJournal journal = new MemoryJournal();

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        earlier = Application.compile(folder, ACTORS.formatted("", EARLIER.formatted(""), ""), COMMANDS);
        later = Application.compile(folder, ACTORS.formatted("", LATER, ", @Required String currency"), COMMANDS);
        dropping = Application.compile(
                folder,
                ACTORS.formatted("@Dropped(\"bonus\")", EARLIER.formatted("@Dropped(\"currency\")"), ""),
                COMMANDS);
    }

    /** Starts a release, runs the commands, and returns the result of the last one. */
    private String run(Application release, String... commands) {
        var result = new AtomicReference<>("");
        release.as(() -> {
            Simulation.run(1, journal, sim -> {
                for (var each : commands) {
                    result.set(release.run(sim.system(), each));
                    sim.advance(Duration.ofSeconds(40));
                }
            });
            return true;
        });
        return String.valueOf(result.get());
    }

    private void writeUntilASnapshot(Application release) {
        var commands = new String[PADDINGS];
        Arrays.setAll(commands, each -> "do a pad " + each);
        run(release, commands);
        try (var open = journal.open()) {
            assertThat(open.read("/wallet-a").entries()).isNotEmpty().hasSizeLessThan(PADDINGS);
        }
    }

    @Test
    void unknownFieldsAndComponentsSurviveASnapshot() {
        assertThat(run(later, "do a price x", "do a price y", "get a")).isEqualTo(WRITTEN);

        writeUntilASnapshot(earlier);

        assertThat(run(later, "get a")).isEqualTo(WRITTEN);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theySurviveFailoversDuringARollback(boolean hasSharedJournal) {
        Consumer<ClusterSimulation> test = sim -> {
            deploy(sim, later);
            later.run(sim.node(0), "do a price x");
            later.run(sim.node(1), "do a price y");

            deploy(sim, earlier);
            for (int i = 0; i < PADDINGS; i++) {
                earlier.run(sim.node(i % sim.size()), "do a pad " + i);
                if (i % 13 == 0) {
                    sim.kill(i % sim.size());
                    sim.restart(i % sim.size());
                    sim.advance(Duration.ofSeconds(20));
                }
            }
            deploy(sim, later);

            assertThat(later.run(sim.node(2), "get a")).isEqualTo(WRITTEN);
        };
        if (hasSharedJournal) {
            ClusterSimulation.runWithSharedJournal(1, 3, test);
        } else {
            ClusterSimulation.run(1, 3, test);
        }
    }

    private static void deploy(ClusterSimulation sim, Application release) {
        for (int node = 0; node < sim.size(); node++) {
            sim.deploy(node, release.as(Release::current));
        }
    }

    @Test
    void anUnknownFieldWithHundredsOfComponentsSurvivesToo(@TempDir Path folder) throws IOException {
        var components = IntStream.range(0, 200)
                .mapToObj(each -> "Long anOptionalAmountWithALongName" + each)
                .collect(Collectors.joining(", "));
        var field = "record Wide(%s) {} List<Wide> wide = new ArrayList<>();".formatted(components);
        var filling = LATER.replace("bonus += 5;", "wide.add(null);").replace("+ tags;", "+ wide;");
        var wide = Application.compile(folder, ACTORS.formatted("", filling + field, ", String currency"), COMMANDS);
        run(wide, "do a price x");

        writeUntilASnapshot(earlier);

        assertThat(run(wide, "get a")).endsWith("[null]");
    }

    @Test
    void aRecordCanBeAddedBesideOneWithAnUnknownComponent() {
        run(later, "do a price x");

        run(earlier, "do a price y");

        assertThat(run(later, "get a"))
                .isEqualTo("[Price[cents=500, currency=JPY], Price[cents=500, currency=null]] 2 0 5[t]");
    }

    @Test
    void aChangeThatWouldLoseAComponentFailsByName() {
        run(later, "do a price x", "do a price y");

        assertThatThrownBy(() -> run(earlier, "do a replace x")).hasMessageContainingAll("prices", "currency");
        assertThatThrownBy(() -> run(earlier, "do a remove")).hasMessageContainingAll("history", "currency");

        assertThat(run(later, "get a")).isEqualTo(WRITTEN);
    }

    @Test
    void anEqualElementInAnotherPlaceOfAListDoesNotInheritTheComponent() {
        run(later, "do a price x", "do a append");

        assertThatThrownBy(() -> run(earlier, "do a rotate")).hasMessageContaining("currency");
        run(earlier, "do a prepend");

        assertThat(run(later, "history a"))
                .isEqualTo("[Price[cents=500, currency=null], Price[cents=500, currency=JPY], Price[cents=700,"
                        + " currency=JPY]]");
    }

    @Test
    void equalElementsOfANestedListDoNotSwapTheirComponents() {
        run(later, "do a shelve");

        assertThatThrownBy(() -> run(earlier, "do a reverse")).hasMessageContainingAll("shelf", "currency");
    }

    @Test
    void aComponentThatHandlersCannotSeeIsReported() {
        run(later, "do a label");

        try (var log = new CapturedLog()) {
            run(earlier, "get a", "get b");
            run(earlier, "get a");

            assertThat(log.lines())
                    .filteredOn(line -> line.contains("field label of app.Wallet"))
                    .singleElement()
                    .asString()
                    .contains("WARN", "currency", "@Required");
        }
    }

    @Test
    void aDeliveryKeepsItsUnknownComponentInTheStash() {
        run(later, "do a tip");

        run(earlier, "do payee stash", "get a", "get a", "do payee open", "do payee stash");

        assertThat(run(later, "get payee", "tips payee")).isEqualTo("Tip[cents=3, currency=JPY]");
    }

    @Test
    void aForwardedDeliveryKeepsItsUnknownComponent() {
        run(later, "do a tip");

        run(
                earlier,
                "do waiter stash",
                "do payee forward",
                "do payee open",
                "get a",
                "do waiter open",
                "do waiter stash");

        assertThat(run(later, "get waiter", "tips waiter")).isEqualTo("Tip[cents=3, currency=JPY]");
    }

    @Test
    void aDeliveryKeepsItsUnknownComponentAsAnEvent(@TempDir Path folder) throws IOException {
        var commands = COMMANDS + """
            case "logged" -> WalletRef.of(system, words[1]).history().page(9).map(each -> each.event()).items();
            """;
        var before = Application.compile(folder, ACTORS.formatted("@EventLog", EARLIER.formatted(""), ""), commands);
        var after = Application.compile(folder, ACTORS.formatted("@EventLog", LATER, ", String currency"), commands);
        run(after, "do a tip");

        assertThat(run(before, "do payee open", "get a", "logged payee")).isEqualTo("[Tip[cents=3]]");

        assertThat(run(after, "logged payee")).isEqualTo("[Tip[cents=3, currency=JPY]]");
    }

    @Test
    void aStateWithARequiredComponentIsRefused() {
        run(later, "do a voucher");

        assertThatThrownBy(() -> run(earlier, "get a")).hasStackTraceContaining("required component currency");
    }

    @Test
    void aStoredReplyWithARequiredComponentIsRefused() {
        run(later, "quote a");

        assertThatThrownBy(() -> run(earlier, "quote a")).hasStackTraceContaining("required component currency");
        assertThat(run(later, "quote a")).isEqualTo("Credit[cents=9, currency=JPY]");
    }

    @Test
    void aStashedDeliveryWithARequiredComponentWaitsToo() {
        run(later, "do payee open", "do payee stash", "do a pay");

        assertThat(run(earlier, "do payee stash", "get a", "get a", "get a", "get a", "get a", "get a", "get payee"))
                .isEqualTo("[] 0 0");

        assertThat(run(later, "get payee", "get payee")).isEqualTo("[] 0 9 0[]");
    }

    @Test
    void droppedValuesAreDiscarded() {
        run(later, "do a price x");

        run(dropping, "do a replace x");
        writeUntilASnapshot(dropping);

        assertThat(run(later, "get a")).isEqualTo("[Price[cents=700, currency=null]] 1 0 0[t]");
    }

    @Test
    void aDeletionEndsUnknownFieldsToo() {
        run(later, "do a price x");

        run(earlier, "do a delete", "do a open");
        writeUntilASnapshot(earlier);

        assertThat(run(later, "get a")).isEqualTo("[] 0 0 0[]");
    }

    @Test
    void aStoredDeliveryWithARequiredComponentWaitsForAReleaseThatHasIt() {
        run(later, "do a pay");

        assertThat(run(earlier, "do payee open", "get a", "get a", "get payee")).isEqualTo("[] 0 0");

        assertThat(run(later, "get a", "get a", "get payee")).isEqualTo("[] 0 9 0[]");
    }
}
