import dev.casty.Behavior;
import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.Provided;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

@Actor
@Durable
final class LostChanges {
    record Go(List<String> names) {}

    record Basket(List<String> items) {}

    static final class Stats {
        int count;
    }

    final List<String> added; // CASTY-0212 LostChanges.added is not persisted
    final List<String> filled = new ArrayList<>(); // CASTY-0212 that helper makes
    final List<String> sorted; // CASTY-0212 that go makes
    final List<String> inBehavior; // CASTY-0212 that later makes
    final Map<String, List<String>> nested; // CASTY-0212 remove final
    final int[] counts; // CASTY-0212 counts
    final AtomicLong sequence; // CASTY-0212 sequence
    final Basket basket; // CASTY-0212 basket
    final Stats stats; // CASTY-0212 stats

    LostChanges(
            List<String> added,
            List<String> filled,
            List<String> sorted,
            List<String> inBehavior,
            Map<String, List<String>> nested,
            int[] counts,
            AtomicLong sequence,
            Basket basket,
            Stats stats) {
        this.added = new ArrayList<>(added);
        this.filled.addAll(filled);
        this.sorted = new ArrayList<>(sorted);
        this.inBehavior = new ArrayList<>(inBehavior);
        this.nested = new HashMap<>(nested);
        this.counts = counts.clone();
        this.sequence = new AtomicLong(sequence.get());
        this.basket = new Basket(new ArrayList<>(basket.items()));
        this.stats = new Stats();
    }

    @On
    @SuppressWarnings({"unused"})
    void go(Go go) {
        var brace = '}' + "\"}";
        added.add("one");
        helper(go.names());
        Collections.sort(sorted);
        nested.get("key").add("one");
        counts[go.names().size()]++;
        var next = sequence.incrementAndGet();
        basket.items().clear();
        stats.count += 2;
    }

    private void helper(List<String> filled) {
        filled.forEach(this.filled::add);
    }

    final class Busy implements Behavior {
        @On
        void later(Go go) {
            LostChanges.this.inBehavior.removeIf(String::isEmpty);
        }
    }

    @Actor
    @Durable
    static final class Caller {
        final List<String> confirmed; // CASTY-0212 that done makes

        Caller(List<String> confirmed) {
            this.confirmed = new ArrayList<>(confirmed);
        }

        @On
        void go(Go go) {}

        @OnResult(LostChanges.class)
        void done(Go call, Result<Void> result) {
            confirmed.addAll(call.names());
        }
    }

    @Actor
    @Durable(exclude = "excluded")
    static final class NothingLost {
        final List<String> added;
        final Map<String, BigDecimal> rates;
        final transient List<String> cache;
        final List<String> excluded;
        final List<String> injected;
        final List<String> shared;
        final List<String> persisted = new ArrayList<>();

        @SuppressWarnings("CASTY-0212")
        final List<String> suppressed;

        NothingLost(
                List<String> added,
                Map<String, BigDecimal> rates,
                List<String> cache,
                List<String> excluded,
                @Provided List<String> injected,
                List<String> shared,
                List<String> suppressed) {
            this.added = new ArrayList<>(added);
            this.rates = new HashMap<>(rates);
            this.cache = new ArrayList<>(cache);
            this.excluded = new ArrayList<>(excluded);
            this.injected = injected;
            this.shared = shared;
            this.suppressed = new ArrayList<>(suppressed);
            addDefaults();
        }

        @OnStart
        void addDefaults() {
            added.add("default");
        }

        @On
        BigDecimal go(Go go) {
            // added.add("in a comment");
            cache.add("""
                    added.add("in a text block");
                    """);
            excluded.addAll(added);
            injected.add("one");
            shared.add("one");
            persisted.add("one");
            suppressed.add("one");
            shadow();
            return rates.get("key").add(BigDecimal.ONE);
        }

        private void shadow() {
            var added = new ArrayList<>(this.added);
            added.add("to a local copy");
        }
    }
}
