package dev.casty.tests.durable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.Behavior;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.journal.MemoryJournal;
import dev.casty.tests.patience.PatientSystem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Ordinary Java idioms keep their state. The package {@code classes} generates many more of them. */
class PlainJavaTest {
    private final MemoryJournal journal = new MemoryJournal();

    record Add(String name, int number) {}

    record Replace() {}

    /** Runs one step in a new system, so that every step follows a restart. */
    private <T> T afterRestart(Function<ActorSystem, T> step) {
        try (var system = PatientSystem.builder().journal(journal).build()) {
            return step.apply(system);
        }
    }

    static final class Cashier {
        private final Map<String, Integer> balances;
        private final Set<String> served;

        Cashier(Map<String, Integer> balances) {
            this.balances = balances;
            this.served = new HashSet<>();
        }

        void credit(String name, int cents) {
            served.add(name);
            balances.merge(name, cents, Integer::sum);
        }
    }

    @Actor
    @Durable
    @Prefix("HelpedBank")
    static final class HelpedBank {
        Map<String, Integer> balances = new TreeMap<>();
        transient Cashier cashier = new Cashier(balances);
        transient Set<String> customers = balances.keySet();

        @On
        String add(Add add) {
            cashier.credit(add.name(), add.number());
            return balances + " " + customers;
        }

        @On
        String replace(Replace replace) {
            balances = new TreeMap<>(balances);
            cashier = new Cashier(balances);
            customers = balances.keySet();
            return "";
        }
    }

    @Test
    void aHelperAndAViewShareTheRecoveredCollection() {
        afterRestart(system -> system.actor("bank", HelpedBankRef.spec()).ask(new Add("ada", 5)));
        afterRestart(system -> {
            var bank = system.actor("bank", HelpedBankRef.spec());
            bank.ask(new Replace());
            return bank.ask(new Add("ada", 2));
        });

        String seen = afterRestart(
                system -> system.actor("bank", HelpedBankRef.spec()).ask(new Add("bob", 1)));

        assertThat(seen).isEqualTo("{ada=7, bob=1} [ada, bob]");
    }

    @Actor
    @Durable
    @Prefix("Ranked")
    static final class Ranked {
        NavigableMap<Integer, String> best = new TreeMap<>(Comparator.reverseOrder());
        SortedSet<Add> byName = new TreeSet<>(Comparator.comparing(Add::name));
        Queue<Integer> lowest = new PriorityQueue<>();
        HashMap<String, Integer> arrivals = new LinkedHashMap<>();

        @SuppressWarnings("CASTY-0609")
        SortedSet<Integer> natural = new TreeSet<>();

        @On
        String add(Add add) {
            best.put(add.number(), add.name());
            byName.add(add);
            lowest.add(add.number());
            arrivals.put(add.name(), add.number());
            return best.values() + " " + byName.first().name() + " " + lowest.peek() + " " + arrivals.keySet();
        }

        @On
        String replace(Replace replace) {
            natural = new TreeSet<>(Comparator.reverseOrder());
            return "";
        }
    }

    @Test
    void sortedFieldsKeepTheOrderOfTheirInitializers() {
        afterRestart(system -> system.actor("ranked", RankedRef.spec()).ask(new Add("c", 20)));
        afterRestart(system -> system.actor("ranked", RankedRef.spec()).ask(new Add("b", 30)));

        String seen =
                afterRestart(system -> system.actor("ranked", RankedRef.spec()).ask(new Add("a", 10)));

        assertThat(seen).isEqualTo("[b, c, a] a 10 [c, b, a]");
    }

    @Test
    void aComparatorThatRecoveryCouldNotRestoreFailsTheHandler() {
        assertThatThrownBy(() -> afterRestart(
                        system -> system.actor("ranked", RankedRef.spec()).ask(new Replace())))
                .hasMessageContaining("the field natural")
                .hasMessageContaining("its order is not stored");
    }

    @Actor
    @Durable
    @Prefix("Viewed")
    static final class Viewed {
        @SuppressWarnings("CASTY-0213")
        final Map<String, Integer> balances = new TreeMap<>();

        Collection<String> customers = balances.keySet();

        @On
        String add(Add add) {
            balances.put(add.name(), add.number());
            return balances.toString();
        }
    }

    @Test
    void recoveringAPersistedViewDoesNotClearItsMap() {
        afterRestart(system -> system.actor("viewed", ViewedRef.spec()).ask(new Add("ada", 1)));

        String seen =
                afterRestart(system -> system.actor("viewed", ViewedRef.spec()).ask(new Add("bob", 2)));

        assertThat(seen).isEqualTo("{ada=1, bob=2}");
    }

    @Actor
    @Durable
    @Prefix("Promoted")
    static final class Promoted {
        @On
        String replace(Replace replace, PromotedContext ctx) {
            ctx.become(new Vip());
            return "";
        }

        static class Member implements Behavior {
            @On
            String add(Add add) {
                return "member";
            }
        }

        static final class Vip extends Member {
            @Override
            String add(Add add) {
                return "vip";
            }
        }
    }

    @Test
    void aBehaviorThatExtendsAnotherIsRecoveredAsItself() {
        afterRestart(system -> system.actor("promoted", PromotedRef.spec()).ask(new Replace()));

        String seen = afterRestart(
                system -> system.actor("promoted", PromotedRef.spec()).ask(new Add("", 0)));

        assertThat(seen).isEqualTo("vip");
    }

    @Actor
    @Durable
    @Prefix("Paying")
    static final class Paying {
        int balance = 1_000;
        List<String> items = new ArrayList<>();

        @On
        String replace(Replace replace, PayingContext ctx) {
            ctx.become(new Open());
            return "";
        }

        final class Open implements Behavior {
            Open() {
                balance -= 100;
                items.clear();
            }

            @On
            String add(Add add) {
                items.add(add.name());
                return balance + " " + items;
            }
        }
    }

    @Test
    void recoveryDoesNotRepeatWhatTheConstructorOfABehaviorDidToTheActor() {
        afterRestart(system -> system.actor("paying", PayingRef.spec()).ask(new Replace()));
        afterRestart(system -> system.actor("paying", PayingRef.spec()).ask(new Add("a", 0)));

        String seen =
                afterRestart(system -> system.actor("paying", PayingRef.spec()).ask(new Add("b", 0)));

        assertThat(seen).isEqualTo("900 [a, b]");
    }

    @Actor
    @Durable
    @Prefix("Auction")
    static final class Auction {
        static final Map<String, Integer> DEFAULTS = new ConcurrentHashMap<>(Map.of("limit", 100));

        final Set<String> ranking = new TreeSet<>(Comparator.comparing(this::bid));
        Map<String, Integer> bids = new HashMap<>();
        Set<String> lowestFirst = new TreeSet<>(Comparator.comparing(bids::get));
        Map<String, Integer> limits = DEFAULTS;

        int bid(String bidder) {
            return -bids.getOrDefault(bidder, 0);
        }

        @On
        String add(Add add) {
            bids.put(add.name(), add.number());
            ranking.add(add.name());
            lowestFirst.add(add.name());
            limits = new HashMap<>(Map.of("limit", add.number()));
            return ranking + " " + lowestFirst;
        }
    }

    @Test
    void aComparatorSeesTheRecoveredFieldsAndAConstantIsNotRefilled() {
        afterRestart(system -> system.actor("auction", AuctionRef.spec()).ask(new Add("a", 20)));
        afterRestart(system -> system.actor("auction", AuctionRef.spec()).ask(new Add("b", 30)));

        String seen = afterRestart(
                system -> system.actor("auction", AuctionRef.spec()).ask(new Add("c", 10)));

        assertThat(seen).isEqualTo("[b, a, c] [c, a, b]");
        assertThat(Auction.DEFAULTS).isEqualTo(Map.of("limit", 100));
    }

    @Actor
    @Durable
    @Prefix("Drafts")
    @SuppressWarnings("CASTY-0214")
    static final class Drafts {
        Map<String, List<Integer>> entries = new HashMap<>();

        @On
        String replace(Replace replace, DraftsContext ctx) {
            ctx.become(new Editing());
            return "";
        }

        final class Editing implements Behavior {
            final transient List<Integer> own;

            Editing() {
                own = entries.computeIfAbsent("ada", _ -> new ArrayList<>());
                entries.remove("draft");
            }

            @On
            String add(Add add) {
                own.add(add.number());
                entries.put("draft", new ArrayList<>());
                return String.valueOf(entries.get("ada"));
            }
        }
    }

    @Test
    void aBehaviorKeepsThePartOfAFieldThatItsConstructorHasTaken() {
        afterRestart(system -> system.actor("drafts", DraftsRef.spec()).ask(new Replace()));
        afterRestart(system -> system.actor("drafts", DraftsRef.spec()).ask(new Add("", 1)));

        String seen =
                afterRestart(system -> system.actor("drafts", DraftsRef.spec()).ask(new Add("", 2)));

        assertThat(seen).isEqualTo("[1, 2]");
    }
}
