package dev.casty.runtime.durable.effects.limit.grant;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.spi.LimitSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The durable actor that grants the permits of one limit. A grant is committed before its reply is sent, so the limit also holds
 * across a crash or a failover of this actor.
 */
final class Limiter {
    /** How long a node's unmet demand reserves a permit for it. */
    private static final long DEMAND_MILLIS = 1_000;

    /** Starts are rounded up to this fraction of the period, which bounds the size of the state. */
    private static final int SLOTS_PER_PERIOD = 100;

    private final Map<Long, Holder> holders = new TreeMap<>();

    /** The number of attempts by the time at which they stop counting. */
    private final NavigableMap<Long, Integer> starts = new TreeMap<>();

    /** Not stored, so every lease begins again with each activation. */
    private final Map<Long, Contact> contacts = new HashMap<>();

    /** When a permit was last granted or released; null before the activation's first report. */
    private @Nullable Long progressMillis;

    private record Holder(long number, int held, int unused) {}

    private record Contact(long millis, long number, long waitingSince) {}

    /** Returns the number of permits that the node gets, or {@link PermitReport#STALLED}. */
    int report(PermitReport report, long now) {
        var limit = report.limit();
        expire(report, now);
        var contact = contacts.get(report.node());
        if (contact != null && report.number() <= contact.number()) {
            return 0;
        }
        long waitingSince = now - report.waitMillis();
        addStarts(limit, report.started(), now);
        var before = holders.remove(report.node());
        contacts.remove(report.node());

        long freePermits =
                limit.concurrent() == 0 ? Long.MAX_VALUE : limit.concurrent() - report.held() - sum(Holder::held);
        long freeStarts = limit.starts() == 0
                ? Long.MAX_VALUE
                : limit.starts()
                        - report.unused()
                        - sum(Holder::unused)
                        - starts.values().stream().mapToLong(each -> each).sum();
        // One permit is left for each node that has waited longer.
        long ahead = contacts.values().stream()
                .filter(each -> now - each.millis() < DEMAND_MILLIS && each.waitingSince() < waitingSince)
                .count();
        int granted = Math.clamp(Math.min(freePermits, freeStarts) - ahead, 0, report.wanted());

        contacts.put(
                report.node(),
                new Contact(
                        now,
                        report.number(),
                        granted < report.wanted() ? (granted == 0 ? waitingSince : now) : Long.MAX_VALUE));
        var after = new Holder(report.number(), report.held() + granted, report.unused() + granted);
        if (after.held() > 0) {
            // A report that changes nothing needs no commit.
            boolean isSame = before != null && before.held() == after.held() && before.unused() == after.unused();
            holders.put(report.node(), isSame ? before : after);
        }
        if (progressMillis == null
                || now < progressMillis
                || granted > 0
                || (before != null && report.held() < before.held())) {
            progressMillis = now;
        }
        boolean isBlocked = report.wanted() > 0 && freePermits <= 0 && freeStarts > 0;
        return isBlocked && now - progressMillis >= PermitReport.STALL_MILLIS ? PermitReport.STALLED : granted;
    }

    private long sum(ToLongFunction<Holder> count) {
        return holders.values().stream().mapToLong(count).sum();
    }

    private void expire(PermitReport report, long now) {
        var limit = report.limit();
        starts.headMap(now, true).clear();
        // After the clock was set back, no start may count for more than about one period.
        var distant = starts.tailMap(now + 2 * limit.periodMillis(), false);
        int moved = distant.values().stream().mapToInt(each -> each).sum();
        distant.clear();
        addStarts(limit, moved, now);

        holders.forEach(
                (node, holder) -> contacts.putIfAbsent(node, new Contact(now, holder.number(), Long.MAX_VALUE)));
        for (var node : List.copyOf(contacts.keySet())) {
            long silence = Math.abs(
                    now - Objects.requireNonNull(contacts.get(node), "contact").millis());
            if (silence > PermitReport.LEASE_MILLIS || (report.isOnlyProcess() && node != report.node())) {
                contacts.remove(node);
                var lost = holders.remove(node);
                addStarts(limit, lost == null ? 0 : lost.unused(), now);
            }
        }
    }

    private void addStarts(LimitSettings limit, int count, long now) {
        if (count > 0 && limit.starts() > 0) {
            long slot = Math.max(1, limit.periodMillis() / SLOTS_PER_PERIOD);
            starts.merge((now / slot + 1) * slot + limit.periodMillis(), count, Integer::sum);
        }
    }

    void write(Packer out) {
        out.packArrayHeader(2);
        out.packArrayHeader(holders.size());
        holders.forEach((node, holder) -> pack(out, node, holder.number(), holder.held(), holder.unused()));
        out.packArrayHeader(starts.size());
        starts.forEach((until, count) -> pack(out, until, count));
    }

    private static void pack(Packer out, long... values) {
        out.packArrayHeader(values.length);
        LongStream.of(values).forEach(out::packLong);
    }

    void read(Unpacker in) {
        holders.clear();
        starts.clear();
        in.unpackArrayHeader();
        for (int left = in.unpackArrayHeader(); left > 0; left--) {
            in.unpackArrayHeader();
            holders.put(in.unpackLong(), new Holder(in.unpackLong(), in.unpackInt(), in.unpackInt()));
        }
        for (int left = in.unpackArrayHeader(); left > 0; left--) {
            in.unpackArrayHeader();
            starts.put(in.unpackLong(), in.unpackInt());
        }
    }
}
