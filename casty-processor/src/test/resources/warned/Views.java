import dev.casty.annotation.*;
import java.util.*;

final class Views {
    record Add(long cents) {}

    record Row(long total) {}

    @Actor
    @Durable(exclude = "excluded")
    @Keyed("cached")
    static final class Cached {
        List<Long> lines = new ArrayList<>();
        transient long total; // CASTY-0766 reads total, which start changes
        transient long viaHelpers; // CASTY-0766 reads viaHelpers, which count changes
        final transient Set<Long> index = new HashSet<>(); // CASTY-0766 reads index, which add changes
        long excluded; // CASTY-0766 reads excluded, which add changes

        @SuppressWarnings("CASTY-0766")
        transient long suppressed;

        Cached(int id) {}

        @OnStart
        void start() {
            total = lines.stream().mapToLong(each -> each).sum();
        }

        @On
        void add(Add add) {
            lines.add(add.cents());
            index.add(add.cents());
            excluded = add.cents();
            suppressed++;
            count();
        }

        private void count() {
            viaHelpers++;
        }

        private long counted() {
            return this.viaHelpers;
        }

        @View
        Row row() {
            return new Row(total + counted() + index.size() + excluded + suppressed);
        }
    }

    @Actor
    @Durable
    @Keyed("ordinary")
    static final class Ordinary {
        record Sum() {}

        static final long FEE = 10;

        final int id;
        final transient long bonus;
        final List<Long> lines = new ArrayList<>();
        final transient Collection<Long> alias = lines;
        final transient Map<Integer, Long> memo = new HashMap<>();
        transient Long lazy;
        transient Long optional;
        transient long shadowed;
        transient long hits;

        Ordinary(int id) {
            this.id = id;
            bonus = id * 2L;
        }

        @On
        void add(Add add) {
            alias.add(add.cents());
            memo.clear();
            lazy = null;
            optional = sum();
            shadowed++;
        }

        @On
        long sum(Sum sum) {
            return sum() + hits;
        }

        @OnStart
        void start() {
            hits++;
        }

        private long sum() {
            return lines.stream().mapToLong(each -> each).sum();
        }

        @View
        Row row() {
            if (lazy == null) {
                lazy = sum();
            }
            long shadowed = optional != null ? optional : memo.computeIfAbsent(id, any -> sum());
            return new Row(FEE + id + bonus + lazy + shadowed + alias.size());
        }
    }

    @Actor
    @Durable
    @Keyed("custom")
    static final class Custom {
        long net;
        transient long gross;
        transient long started; // CASTY-0766 reads started, which start changes

        Custom(int id) {}

        @SaveState
        long save() {
            return net;
        }

        @LoadState
        void load(long saved) {
            net = saved;
            recompute();
        }

        private void recompute() {
            gross = 2 * net;
        }

        @OnStart
        void start() {
            started = net;
        }

        @On
        void add(Add add) {
            net += add.cents();
            recompute();
        }

        @View
        Row row() {
            return new Row(net + gross + started);
        }
    }
}
