package dev.casty.runtime.operations;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.inspect.EffectPage;
import dev.casty.inspect.EffectPage.Group;
import dev.casty.inspect.EffectReport;
import dev.casty.inspect.EffectReport.Kind;
import dev.casty.inspect.EffectReport.Status;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Collects the answer to an {@link EffectQuery}, from one node's effects or from the answers of all nodes. */
final class EffectMatches {
    private static final int MAX_GROUPS = 100;
    private static final Comparator<Group> OLDEST_FIRST = Comparator.comparing(
            each -> Objects.requireNonNullElse(each.oldest().since(), Instant.MIN));

    private final EffectQuery query;
    /** Holds one effect more than the limit if another page follows. */
    private final TreeMap<EffectPosition, EffectReport> page = new TreeMap<>();
    /** Bounded by the classes of the program. */
    private final Map<GroupKey, Group> groups = new LinkedHashMap<>();

    final List<String> gaps = new ArrayList<>();
    boolean isIndexing;
    long newestDeadMillis;

    private record GroupKey(Status status, Kind kind, String actorType, String message) {}

    EffectMatches(EffectQuery query) {
        this.query = query;
    }

    /** Adds the matching effects, which must be in order. */
    EffectMatches addAll(Collection<List<EffectReport>> byActor) {
        for (var effects : byActor) {
            for (var each : effects) {
                if (query.continuesRepair() && hasMore()) {
                    return this;
                } else if (query.filter().matches(each)) {
                    add(new Group(each, 1));
                    newestDeadMillis = Math.max(newestDeadMillis, EffectPosition.deadMillis(each));
                    if (!hasMore()) {
                        addToPage(each);
                    }
                }
            }
        }
        return this;
    }

    /** Adds the matching ones among a few effects in any order. It must follow {@link #addAll}. */
    EffectMatches addUnordered(List<EffectReport> effects) {
        effects.stream().filter(query.filter()::matches).forEach(each -> {
            add(new Group(each, 1));
            addToPage(each);
        });
        return this;
    }

    private void add(Group group) {
        var effect = group.oldest();
        groups.merge(
                new GroupKey(effect.status(), effect.kind(), effect.actorType(), effect.message()),
                group,
                (one, other) -> new Group(
                        (OLDEST_FIRST.compare(one, other) <= 0 ? one : other).oldest(), one.count() + other.count()));
    }

    private void addToPage(EffectReport effect) {
        var position = EffectPosition.of(effect);
        if (position.compareTo(query.after()) > 0) {
            page.put(position, effect);
        }
    }

    boolean hasMore() {
        return page.size() > query.limit();
    }

    List<EffectReport> effects() {
        return page.values().stream().limit(query.limit()).toList();
    }

    EffectPage toPage() {
        var effects = effects();
        return new EffectPage(
                effects,
                hasMore() ? AdminWire.toCursor(EffectPosition.of(effects.getLast())::write) : "",
                count(Status.PENDING),
                count(Status.FAILING),
                count(Status.DEAD_LETTER),
                groups.values().stream().sorted(OLDEST_FIRST).limit(MAX_GROUPS).toList(),
                gaps);
    }

    private long count(Status status) {
        return groups.values().stream()
                .filter(each -> each.oldest().status() == status)
                .mapToLong(Group::count)
                .sum();
    }

    void write(Packer out) {
        AdminWire.writeList(out, page.values(), ReportCodec::writeEffect);
        AdminWire.writeList(out, groups.values(), (to, each) -> {
            ReportCodec.writeEffect(to, each.oldest());
            to.packLong(each.count());
        });
        AdminWire.writeStrings(out, gaps);
        out.packBoolean(isIndexing);
        out.packLong(newestDeadMillis);
    }

    /** Adds the answer of a node. */
    void merge(String node, Unpacker in) {
        AdminWire.readList(in, ReportCodec::readEffect).forEach(this::addToPage);
        AdminWire.readList(in, from -> new Group(ReportCodec.readEffect(from), from.unpackLong()))
                .forEach(this::add);
        AdminWire.readStrings(in).forEach(each -> gaps.add(node + ": " + each));
        isIndexing |= in.unpackBoolean();
        newestDeadMillis = Math.max(newestDeadMillis, in.unpackLong());
    }
}
