package dev.casty.runtime.operations;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.inspect.EffectReport;
import dev.casty.runtime.durable.effects.repair.EffectIds;
import java.util.Comparator;
import java.util.List;

/**
 * The place of an effect in a listing, which also serves as the cursor. An actor's dead letters are in the order in
 * which they were given up, so that a bulk resend keeps that order.
 */
record EffectPosition(String actor, long deadMillis, String id, String node) implements Comparable<EffectPosition> {
    static final EffectPosition START = new EffectPosition("", 0, "", "");
    /** Shorter ids come first, which puts the deliveries of one sequence in numeric order. */
    private static final Comparator<EffectPosition> ORDER = Comparator.comparing(EffectPosition::actor)
            .thenComparingLong(EffectPosition::deadMillis)
            .thenComparingInt(each -> each.id.length())
            .thenComparing(EffectPosition::id)
            .thenComparing(EffectPosition::node);

    /** A reminder keeps its place when it ticks, and a clustered actor's effects keep theirs when it moves. */
    static EffectPosition of(EffectReport effect) {
        var id = effect.kind() == EffectReport.Kind.REMINDER ? EffectIds.base(effect.id()) + "@" : effect.id();
        return new EffectPosition(
                effect.actor(), deadMillis(effect), id, effect.actor().startsWith("/") ? effect.node() : "");
    }

    static long deadMillis(EffectReport effect) {
        var since = effect.since();
        return effect.status() == EffectReport.Status.DEAD_LETTER && since != null ? since.toEpochMilli() : 0;
    }

    static List<EffectReport> sorted(List<EffectReport> effects) {
        return effects.stream().sorted(Comparator.comparing(EffectPosition::of)).toList();
    }

    @Override
    public int compareTo(EffectPosition other) {
        return ORDER.compare(this, other);
    }

    void write(Packer out) {
        out.packString(actor);
        out.packLong(deadMillis);
        out.packString(id);
        out.packString(node);
    }

    static EffectPosition read(Unpacker in) {
        return new EffectPosition(in.unpackString(), in.unpackLong(), in.unpackString(), in.unpackString());
    }
}
