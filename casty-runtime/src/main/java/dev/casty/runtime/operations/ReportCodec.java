package dev.casty.runtime.operations;

import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.inspect.ActorState;
import dev.casty.inspect.EffectReport;
import dev.casty.inspect.NodeReport;
import dev.casty.inspect.RepairAction;
import dev.casty.inspect.StateField;
import dev.casty.inspect.StateHistory;
import dev.casty.inspect.StoredActorPage;
import dev.casty.inspect.Value;
import dev.casty.runtime.durable.effects.repair.ActorRepair;
import java.time.Duration;

/** Serializes the reports that nodes exchange, component by component. */
final class ReportCodec {
    private ReportCodec() {}

    static void writeEffect(Packer out, EffectReport effect) {
        out.packString(effect.actor());
        out.packString(effect.actorType());
        out.packString(effect.node());
        out.packString(effect.id());
        out.packString(effect.kind().name());
        out.packString(effect.status().name());
        out.packString(effect.receiver());
        out.packString(effect.message());
        AdminWire.writeTime(out, effect.since());
        out.packInt(effect.attempts());
        out.packString(effect.lastError());
    }

    static EffectReport readEffect(Unpacker in) {
        return new EffectReport(
                in.unpackString(),
                in.unpackString(),
                in.unpackString(),
                in.unpackString(),
                EffectReport.Kind.valueOf(in.unpackString()),
                EffectReport.Status.valueOf(in.unpackString()),
                in.unpackString(),
                in.unpackString(),
                AdminWire.readTime(in),
                in.unpackInt(),
                in.unpackString());
    }

    static void writeRepair(Packer out, ActorRepair repair) {
        out.packString(repair.action().name());
        AdminWire.writeList(out, repair.effects(), ReportCodec::writeEffect);
    }

    static ActorRepair readRepair(Unpacker in) {
        return new ActorRepair(
                RepairAction.valueOf(in.unpackString()), AdminWire.readList(in, ReportCodec::readEffect));
    }

    static void writeOutcome(Packer out, ActorRepair.Outcome outcome) {
        out.packInt(outcome.repaired());
        out.packString(outcome.problem());
    }

    static ActorRepair.Outcome readOutcome(Unpacker in) {
        return new ActorRepair.Outcome(in.unpackInt(), in.unpackString());
    }

    static void writeMatch(Packer out, StoredActorPage.Match match) {
        out.packString(match.path());
        out.packString(match.type());
        out.packString(match.node());
    }

    static StoredActorPage.Match readMatch(Unpacker in) {
        return new StoredActorPage.Match(in.unpackString(), in.unpackString(), in.unpackString());
    }

    static void writeNode(Packer out, NodeReport node) {
        out.packString(node.node());
        out.packBoolean(node.answered());
        out.packString(node.version());
        out.packLong(node.uptime().toMillis());
        AdminWire.writeDuration(out, node.lease());
        out.packString(node.journal());
        out.packBoolean(node.sharedJournal());
        out.packLong(node.storedActors());
        AdminWire.writeStrings(out, node.problems());
    }

    static NodeReport readNode(Unpacker in) {
        return new NodeReport(
                in.unpackString(),
                in.unpackBoolean(),
                in.unpackString(),
                Duration.ofMillis(in.unpackLong()),
                AdminWire.readDuration(in),
                in.unpackString(),
                in.unpackBoolean(),
                in.unpackLong(),
                AdminWire.readStrings(in));
    }

    static void writeState(Packer out, ActorState state) {
        out.packString(state.path());
        out.packString(state.type());
        out.packString(state.node());
        out.packBoolean(state.inMemory());
        out.packBoolean(state.deleted());
        AdminWire.writeList(out, state.fields(), ReportCodec::writeField);
        AdminWire.writeList(out, state.history(), ReportCodec::writeChange);
        AdminWire.writeList(out, state.requests(), ReportCodec::writeRequest);
        AdminWire.writeList(out, state.events(), ReportCodec::writeEvent);
        out.packString(state.note());
    }

    static ActorState readState(Unpacker in) {
        return new ActorState(
                in.unpackString(),
                in.unpackString(),
                in.unpackString(),
                in.unpackBoolean(),
                in.unpackBoolean(),
                AdminWire.readList(in, ReportCodec::readField),
                AdminWire.readList(in, ReportCodec::readChange),
                AdminWire.readList(in, ReportCodec::readRequest),
                AdminWire.readList(in, ReportCodec::readEvent),
                in.unpackString());
    }

    private static void writeChange(Packer out, ActorState.Change change) {
        writeStep(out, change.step());
        AdminWire.writeTime(out, change.time());
        out.packString(change.message());
        AdminWire.writeStrings(out, change.parts());
    }

    private static ActorState.Change readChange(Unpacker in) {
        return new ActorState.Change(
                readStep(in), AdminWire.readTime(in), in.unpackString(), AdminWire.readStrings(in));
    }

    private static void writeStep(Packer out, StateHistory.Step step) {
        out.packLong(step.number());
        out.packBoolean(step.whole());
        out.packInt(step.bytes());
        AdminWire.writeList(out, step.changed(), ReportCodec::writeField);
        out.packString(step.note());
    }

    private static StateHistory.Step readStep(Unpacker in) {
        return new StateHistory.Step(
                in.unpackLong(),
                in.unpackBoolean(),
                in.unpackInt(),
                AdminWire.readList(in, ReportCodec::readField),
                in.unpackString());
    }

    private static void writeRequest(Packer out, ActorState.HandledRequest request) {
        out.packString(request.kind());
        out.packString(request.message());
        out.packString(request.outcome());
        AdminWire.writeTime(out, request.expires());
    }

    private static ActorState.HandledRequest readRequest(Unpacker in) {
        return new ActorState.HandledRequest(
                in.unpackString(), in.unpackString(), in.unpackString(), AdminWire.readTime(in));
    }

    private static void writeEvent(Packer out, ActorState.Event event) {
        out.packString(event.position());
        out.packString(event.type());
    }

    private static ActorState.Event readEvent(Unpacker in) {
        return new ActorState.Event(in.unpackString(), in.unpackString());
    }

    private static void writeField(Packer out, StateField field) {
        out.packString(field.name());
        out.packString(field.type());
        writeValue(out, field.value());
    }

    private static StateField readField(Unpacker in) {
        return new StateField(in.unpackString(), in.unpackString(), readValue(in));
    }

    private static void writeEntry(Packer out, Value.Entry entry) {
        writeValue(out, entry.key());
        writeValue(out, entry.value());
    }

    private static Value.Entry readEntry(Unpacker in) {
        return new Value.Entry(readValue(in), readValue(in));
    }

    private static void writeValue(Packer out, Value value) {
        switch (value) {
            case Value.Text text -> {
                out.packString("text");
                out.packString(text.text());
                out.packInt(text.omitted());
            }
            case Value.Literal literal -> {
                out.packString("literal");
                out.packString(literal.text());
            }
            case Value.Items items -> {
                out.packString("items");
                AdminWire.writeList(out, items.values(), ReportCodec::writeValue);
                out.packLong(items.omitted());
            }
            case Value.Entries entries -> {
                out.packString("entries");
                AdminWire.writeList(out, entries.entries(), ReportCodec::writeEntry);
                out.packLong(entries.omitted());
            }
            case Value.Hidden _ -> out.packString("hidden");
        }
    }

    private static Value readValue(Unpacker in) {
        return switch (in.unpackString()) {
            case "text" -> new Value.Text(in.unpackString(), in.unpackInt());
            case "literal" -> new Value.Literal(in.unpackString());
            case "items" -> new Value.Items(AdminWire.readList(in, ReportCodec::readValue), in.unpackLong());
            case "entries" -> new Value.Entries(AdminWire.readList(in, ReportCodec::readEntry), in.unpackLong());
            case "hidden" -> new Value.Hidden();
            default -> throw new CodecException("unknown kind of value");
        };
    }
}
