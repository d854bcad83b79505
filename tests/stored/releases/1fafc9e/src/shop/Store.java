package shop;

import dev.casty.Behavior;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.StableName;
import java.math.BigDecimal;
import java.util.*;

/** Values of each kind, collections that record their edits, snapshots, an entry in pieces, and a behavior. */
@Actor
@Durable
public final class Store {
    public record Step(int number) {}

    public record Lock(Sample key) {}

    public record Read() {}

    static final int STEPS = 300;

    int steps;
    Sample sample;
    byte[] large = {};
    Map<String, Sample.Card> cards = new HashMap<>();
    LinkedHashMap<Integer, String> inOrder = new LinkedHashMap<>();
    List<Long> list = new ArrayList<>();
    Set<String> set = new HashSet<>();
    Deque<Integer> deque = new ArrayDeque<>();
    Map<String, Integer> headers = new HashMap<>();
    Set<BigDecimal> prices = new HashSet<>();
    final List<List<Integer>> nested = new ArrayList<>();

    @StableName("former")
    String renamed = "";

    @On
    void step(Step step) {
        int n = step.number();
        if (n != steps + 1) {
            return;
        }
        steps = n;
        cards.put("card " + n % 40, new Sample.Card("holder " + n, java.time.YearMonth.of(2000 + n, 1)));
        cards.remove("card " + n * 7 % 40);
        inOrder.put(1000 - n % 25, "at " + n);
        list.add(list.size() / 2, (long) n << 33);
        set.add("s" + n % 11);
        set.remove("s" + n * 3 % 11);
        deque.addFirst(n);
        if (n % 3 == 0) {
            list.remove(0);
            list.set(0, (long) -n);
            deque.removeLast();
        }
        if (n % 100 == 1) {
            sample = Sample.of(n);
            nested.add(new ArrayList<>(List.of(n, -n)));
            renamed = "since " + n;
        }
        if (n == 150) {
            large = new byte[100_000];
            for (int i = 0; i < large.length; i++) {
                large[i] = (byte) (i % 251);
            }
            var ignoringCase = new TreeMap<String, Integer>(String.CASE_INSENSITIVE_ORDER);
            ignoringCase.put("Content-Type", 1);
            headers = ignoringCase;
            prices = new TreeSet<>(Set.of(new BigDecimal("1.50")));
        }
    }

    @On
    void lock(Lock order, StoreContext ctx) {
        ctx.become(new Locked(order.key()));
    }

    @On
    String read(Read question) {
        return Text.of(Arrays.asList(
                steps,
                sample,
                large,
                cards,
                inOrder,
                new ArrayList<>(inOrder.keySet()),
                list,
                set,
                deque,
                headers,
                headers.get("content-type"),
                prices,
                nested,
                renamed));
    }

    public final class Locked implements Behavior {
        final Sample key;

        Locked(Sample key) {
            this.key = key;
        }

        @On
        void lock(Lock order) {}

        @On
        String read(Read question) {
            return "locked by " + key.checked() + " " + Store.this.read(question);
        }
    }

    /** Returns the description of a plain instance that has had the same steps. */
    static String expected() {
        var store = new Store();
        for (int n = 1; n <= STEPS; n++) {
            store.step(new Step(n));
        }
        return "locked by 9 " + store.read(new Read());
    }
}
