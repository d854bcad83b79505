import dev.casty.Behavior;
import dev.casty.annotation.*;
import java.util.*;

final class Recovery {
    record Go(String name, boolean flag) {}

    record Order(String id, List<String> lines) {}

    record Helper(List<String> inside) {}

    record Counter(int[] counts) {}

    interface Client {
        List<String> load();
    }

    @Actor
    @Durable
    static final class Shared {
        List<String> first = new ArrayList<>(); // CASTY-0213 first and second share
        List<String> second = first;
        List<String> selected = new ArrayList<>(); // CASTY-0213 select leaves both
        Map<String, List<String>> groups = new HashMap<>();
        int[] counts = new int[3]; // CASTY-0213 counter gets the value of counts
        transient Counter counter = new Counter(counts);
        List<String> replaced = new ArrayList<>(); // CASTY-0213 helper gets the value of replaced
        transient Helper helper = new Helper(replaced);
        List<String> passed = new ArrayList<>(); // CASTY-0213 passed and a behavior

        @On
        void select(Go go, Recovery_SharedContext ctx) {
            first.add(go.name());
            selected = groups.computeIfAbsent(go.name(), any -> new ArrayList<>());
            selected.add(go.name());
            replaced = new ArrayList<>();
            ctx.become(new Busy(passed));
        }

        record Busy(List<String> held) implements Behavior {
            @On
            void go(Go go) {}
        }
    }

    record Account(List<Long> entries) {}

    record Basket(List<String> items) {}

    @Actor
    @Durable
    static final class InRecords {
        Map<String, Account> byId = new HashMap<>(); // CASTY-0213 byId and byIban
        Map<String, Account> byIban = new HashMap<>();
        Map<String, long[]> joint = new HashMap<>(); // CASTY-0213 two entries of joint
        List<String> items = new ArrayList<>(); // CASTY-0213 items and basket
        Basket basket = new Basket(items);

        @On
        void go(Go go) {
            var account = new Account(new ArrayList<>());
            byId.put(go.name(), account);
            byIban.put("DE" + go.name(), account);
            byId.get(go.name()).entries().add(1L);
            var balance = new long[1];
            joint.put("ada", balance);
            joint.put("bob", balance);
            items.add(go.name());
        }
    }

    record Bill(String id, List<Long> lines) {
        Bill copy() {
            return new Bill(id, new ArrayList<>(lines));
        }

        Bill withId(String id) {
            return new Bill(id, lines);
        }
    }

    @Actor
    @Durable
    static final class Renamed {
        List<Bill> bills = new ArrayList<>(); // CASTY-0213 bills and archive
        List<Bill> archive = new ArrayList<>();

        @On
        void go(Go go) {
            bills.forEach(each -> archive.add(each.withId(go.name())));
            bills.getFirst().lines().add(1L);
        }
    }

    record Box<T>(String label, T content) {}

    @Actor
    @Durable
    static final class Unboxed {
        Box<List<Long>> box = new Box<>("", new ArrayList<>()); // CASTY-0213 box and lines
        List<Long> lines = new ArrayList<>();

        @On
        void go(Go go) {
            lines = box.content();
            lines.add(1L);
        }
    }

    @Actor
    @Durable
    static final class Found {
        Map<String, List<Long>> months = new HashMap<>(); // CASTY-0213 months and current
        List<Long> current = new ArrayList<>();
        List<Bill> bills = new ArrayList<>(); // CASTY-0213 bills and open
        Bill open;

        @On
        void go(Go go) {
            current = months.values().stream().findFirst().orElseThrow();
            current.add(1L);
            open = bills.stream().filter(each -> each.id().equals(go.name())).findFirst().orElseThrow();
            open.lines().add(1L);
        }
    }

    @Actor
    @Durable
    static final class Visited {
        List<Bill> bills = new ArrayList<>(); // CASTY-0213 bills and byId
        Map<String, Bill> byId = new HashMap<>();

        @On
        void go(Go go) {
            bills.forEach(each -> byId.put(each.id(), each));
            byId.get(go.name()).lines().add(1L);
        }
    }

    @Actor
    @Durable
    static final class Referenced {
        Map<String, Bill> byId = new HashMap<>(); // CASTY-0213 byId and due
        List<Bill> due = new ArrayList<>();

        @On
        void go(Go go) {
            byId.entrySet().stream().map(Map.Entry::getValue).forEach(due::add);
            due.getFirst().lines().add(1L);
        }
    }

    @Actor
    @Durable
    static final class Collected {
        List<Bill> bills = new ArrayList<>(); // CASTY-0213 bills and byId
        Map<String, Bill> byId = new HashMap<>();

        @On
        void go(Go go) {
            byId = bills.stream().collect(java.util.stream.Collectors.toMap(Bill::id, each -> each));
            byId.get(go.name()).lines().add(1L);
        }
    }

    @Actor
    @Durable
    static final class CopiedByStreams {
        List<Bill> bills = new ArrayList<>();
        List<Bill> archive = new ArrayList<>();
        Map<String, Bill> byId = new HashMap<>();
        List<String> ids = new ArrayList<>();
        List<Long> amounts = new ArrayList<>();

        @On
        void go(Go go) {
            bills.forEach(each -> archive.add(new Bill(each.id(), new ArrayList<>(each.lines()))));
            bills.stream().map(Bill::copy).forEach(archive::add);
            byId = bills.stream().collect(java.util.stream.Collectors.toMap(Bill::id, Bill::copy));
            ids = new ArrayList<>(bills.stream().map(Bill::id).toList());
            amounts = new ArrayList<>(bills.stream().flatMap(each -> each.lines().stream()).toList());
            ids.add(go.name());
            amounts.add(1L);
            bills.getFirst().lines().add(1L);
        }
    }

    @Actor
    @Durable
    static final class Branches {
        Map<String, List<String>> vip = new HashMap<>();
        Map<String, List<String>> normal = new HashMap<>();
        List<String> taken = new ArrayList<>();

        @On
        void go(Go go) {
            var lines = new ArrayList<String>();
            if (go.flag()) {
                vip.put(go.name(), lines);
            } else {
                normal.put(go.name(), lines);
            }
            taken = normal.get("draft");
            normal.remove("draft");
            taken.add(go.name());
        }
    }

    record Line(long price, int quantity) {
        @Override
        public long price() {
            return price * quantity;
        }
    }

    record Normalized(long price, int quantity, long total, long millis, String card) {
        Normalized {
            total = price * quantity;
            millis = millis - millis % 60_000;
            card = "****" + card.substring(card.length() - 4);
        }
    }

    record Gross(long cents, String id) {
        Gross {
            cents = withTax(cents);
            if (id == null) {
                id = UUID.randomUUID().toString();
            }
        }

        static long withTax(long net) {
            return net + net / 5;
        }
    }

    @Actor
    @Durable
    static final class Computed {
        List<Line> lines = new ArrayList<>(); // CASTY-0214 Line.price would change
        Normalized normalized;
        Gross gross; // CASTY-0214 Gross.cents would change
        List<Long> entries = new ArrayList<>(); // CASTY-0213 count gets the value of entries
        transient int count = entries.size();
        transient int atStart = entries.size();
        final List<String> defaults; // CASTY-0213 defaults comes from client

        Computed(@Provided Client client) {
            defaults = client.load();
        }

        @OnStart
        void start() {
            atStart = entries.size();
        }

        @On
        void go(Go go) {
            entries.add(1L);
            count++;
        }
    }

    @Actor
    @Durable
    static final class Saved {
        long balance;
        int points; // CASTY-0212 the @SaveState method
        long doubled;

        @SaveState
        long save() {
            return balance;
        }

        @LoadState
        void load(long saved) {
            balance = saved;
            doubled = 2 * saved;
        }

        @On
        void go(Go go) {
            balance++;
            points += 5;
            doubled += 2;
        }
    }

    @Actor
    @Durable
    static final class SavedNull {
        String coupon = "WELCOME"; // CASTY-0212 returns null

        @SaveState
        String save() {
            return coupon;
        }

        @LoadState
        void load(String saved) {
            coupon = saved;
        }

        @On
        void go(Go go) {
            coupon = null;
        }
    }

    @Actor
    @Durable
    static final class Indexes {
        Map<String, Set<String>> byCustomer = new HashMap<>();
        Map<String, Set<String>> byArticle = new HashMap<>();

        @On
        void go(Go go) {
            String id = "order-" + go.name();
            byCustomer.computeIfAbsent("ada", any -> new HashSet<>()).add(id);
            byArticle.put("tea", new HashSet<>(Set.of(id)));
            byArticle.put("copy", new HashSet<>(byCustomer.get("ada")));
        }
    }

    /** Everything here is recovered correctly. */
    @Actor
    @Durable
    static final class Harmless {
        final Client client;
        List<String> current = new ArrayList<>();
        List<String> previous = new ArrayList<>();
        List<String> loaded;
        List<List<String>> archive = new ArrayList<>();
        Map<String, Order> byId = new HashMap<>();
        Map<String, Order> byCustomer = new HashMap<>();
        List<String> members = new ArrayList<>();
        transient Helper doorman = new Helper(members);
        List<String> relinked = new ArrayList<>();
        transient Helper helper = new Helper(relinked);

        Harmless(@Provided Client client) {
            this.client = client;
            loaded = client.load();
        }

        @On
        void go(Go go, Recovery_HarmlessContext ctx) {
            current.add(go.name());
            swap();
            if (go.flag()) {
                archive.add(current);
            }
            current = new ArrayList<>(previous);
            loaded = client.load();
            var order = new Order(go.name(), List.copyOf(current));
            byId.put(order.id(), order);
            byCustomer.put(go.name(), order);
            relinked = new ArrayList<>();
            helper = new Helper(relinked);
            ctx.become(new Copying(current));
        }

        private void swap() {
            var old = previous;
            previous = current;
            current = old;
        }

        record Copying(List<String> held) implements Behavior {
            Copying {
                held = List.copyOf(held);
            }

            @On
            void go(Go go) {}
        }
    }

    @Actor
    @Durable
    static final class Behaviors {
        @On
        void go(Go go, Recovery_BehaviorsContext ctx) {
            ctx.become(new Playing(1) {
                @Override
                void go(Go go) {}
            });
        }

        static class Playing implements Behavior { // CASTY-0214 subclass of Playing
            final int turn; // CASTY-0214 Playing.turn would change

            Playing(int turn) {
                this.turn = turn + 1;
            }

            @On
            void go(Go go) {}
        }

        long balance;

        final class Holding implements Behavior { // CASTY-0214 the constructor of Holding uses balance
            final long held;

            Holding(long held) {
                this.held = Math.min(held, balance);
                balance -= this.held;
            }

            @On
            void go(Go go) {}
        }

        static final class Paying implements Behavior {
            final java.time.LocalDate due; // CASTY-0214 Paying.due would change
            final String payer;

            Paying(java.time.LocalDate due, String payer) {
                this.due = due.plusDays(30);
                this.payer = payer.strip();
            }

            @On
            void go(Go go) {}
        }
    }

    @Actor
    @Durable
    @Supervised(maxRestarts = 10)
    static class Player {
        int points;

        @On
        void go(Go go) {
            points++;
        }
    }

    @Actor
    static final class Vip extends Player {} // CASTY-0418 does not inherit @Durable and @Supervised from Player

    @Actor
    @Durable
    @Supervised(maxRestarts = 1)
    static final class Repeats extends Player {}

    @Actor
    @SuppressWarnings("CASTY-0418")
    static final class TestDouble extends Player {}
}
