package dev.casty.runtime.operations;

import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport.Kind;
import dev.casty.inspect.EffectReport.Status;
import java.util.stream.Stream;

/**
 * A request for one page of a node's effects.
 *
 * @param continuesRepair whether to skip the totals and the update of the index, which a bulk repair needs only once
 */
record EffectQuery(EffectFilter filter, EffectPosition after, int limit, boolean continuesRepair) {
    void write(Packer out) {
        AdminWire.writeList(out, filter.statuses(), (to, each) -> to.packString(each.name()));
        AdminWire.writeList(out, filter.kinds(), (to, each) -> to.packString(each.name()));
        Stream.of(
                        filter.actor(),
                        filter.actorType(),
                        filter.node(),
                        filter.id(),
                        filter.receiver(),
                        filter.message(),
                        filter.text())
                .forEach(out::packString);
        after.write(out);
        out.packInt(limit);
        out.packBoolean(continuesRepair);
    }

    static EffectQuery read(Unpacker in) {
        var filter = EffectFilter.all()
                .withStatus(
                        AdminWire.readStrings(in).stream().map(Status::valueOf).toArray(Status[]::new))
                .ofKind(AdminWire.readStrings(in).stream().map(Kind::valueOf).toArray(Kind[]::new))
                .ofActor(in.unpackString())
                .ofActorType(in.unpackString())
                .onNode(in.unpackString())
                .withId(in.unpackString())
                .toReceiver(in.unpackString())
                .withMessage(in.unpackString())
                .containing(in.unpackString());
        return new EffectQuery(filter, EffectPosition.read(in), in.unpackInt(), in.unpackBoolean());
    }
}
