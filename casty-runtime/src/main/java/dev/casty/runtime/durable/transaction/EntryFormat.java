package dev.casty.runtime.durable.transaction;

import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.journal.Claim;
import dev.casty.journal.Entry;
import dev.casty.journal.QueryableState;
import dev.casty.runtime.storage.commit.CommitEntry;
import dev.casty.runtime.storage.commit.EntryContent;
import dev.casty.runtime.storage.readmodel.Attachments;
import dev.casty.runtime.storage.readmodel.LogRecord;
import dev.casty.runtime.storage.readmodel.ViewRow;
import dev.casty.runtime.storage.request.RequestRow;
import dev.casty.spi.ActorType;
import dev.casty.spi.ViewType;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The wire format of the entries that a participant hands to a coordinator on another node, with their rows. */
record EntryFormat(ActorType<?, ?> type) {
    /** The values of a view's columns are sent as text, from which each of these types is restored exactly. */
    private static final Map<Class<?>, Function<String, Object>> PARSERS = Map.of(
            String.class, text -> text,
            Boolean.class, Boolean::valueOf,
            Integer.class, Integer::valueOf,
            Long.class, Long::valueOf,
            Double.class, Double::valueOf,
            BigDecimal.class, BigDecimal::new,
            Instant.class, Instant::parse,
            LocalDate.class, LocalDate::parse,
            UUID.class, UUID::fromString);

    void write(Packer out, List<CommitEntry> entries) {
        writeList(out, entries, this::writeEntry);
    }

    /** Throws a {@link CodecException} for a view row that this release can't store. */
    List<CommitEntry> read(Unpacker in) {
        return readList(in, this::readEntry);
    }

    private void writeEntry(Packer out, CommitEntry entry) {
        var claim = Objects.requireNonNull(entry.claim(), "claim");
        var content = entry.content().sealed();
        out.packInt(claim.range());
        out.packLong(claim.token());
        out.packString(entry.key());
        out.packLong(entry.sequence());
        StepFormat.writeConstant(out, entry.kind());
        out.packBinary(content.payload());
        writeOptional(out, content.queryableState(), EntryFormat::writeState);
        writeOptional(out, content.attachments().row(), this::writeRow);
        writeList(out, content.attachments().events(), EntryFormat::writeEvent);
        writeList(out, content.attachments().requests(), EntryFormat::writeRequest);
    }

    /** The wake time is not {@linkplain Attachments#wakeHeldUntilMillis held}, because only the owner's writer can release it. */
    private CommitEntry readEntry(Unpacker in) {
        return new CommitEntry(
                new Claim(in.unpackInt(), in.unpackLong()),
                in.unpackString(),
                in.unpackLong(),
                StepFormat.readConstant(in, Entry.Kind.values()),
                new EntryContent.Sealed(
                        in.unpackBinary(),
                        readOptional(in, EntryFormat::readState),
                        new Attachments(
                                readOptional(in, this::readRow),
                                readList(in, EntryFormat::readEvent),
                                readList(in, EntryFormat::readRequest),
                                false)));
    }

    // ---- rows

    private void writeRow(Packer out, ViewRow row) {
        out.packString(row.view().name());
        out.packInt(fingerprintOf(row.view()));
        out.packBoolean(row.isOmitted());
        var values = row.values();
        out.packBoolean(values != null);
        if (values != null) {
            values.forEach(each -> writeOptional(out, each == null ? null : each.toString(), Packer::packString));
        }
    }

    private ViewRow readRow(Unpacker in) {
        var name = in.unpackString();
        var view = Objects.requireNonNull(type.state(), "state").view();
        if (view == null || in.unpackInt() != fingerprintOf(view)) {
            throw new CodecException("its node has another version of the view " + name
                    + ", whose rows this node can't write. Try again when the rollout is complete");
        }
        boolean isOmitted = in.unpackBoolean();
        if (!in.unpackBoolean()) {
            return new ViewRow(view, null, isOmitted);
        }
        var values = new ArrayList<@Nullable Object>();
        for (var column : view.columns()) {
            values.add(readOptional(in, value -> parse(column.type(), value.unpackString())));
        }
        return new ViewRow(view, values, isOmitted);
    }

    private static Object parse(Class<?> columnType, String text) {
        return Objects.requireNonNull(PARSERS.get(columnType), "parser").apply(text);
    }

    private int fingerprintOf(ViewType<?, ?> view) {
        return view.fingerprint(Objects.requireNonNull(type.state(), "state").version());
    }

    private static void writeState(Packer out, QueryableState state) {
        out.packString(state.type());
        writeOptional(out, state.behavior(), Packer::packString);
        writeOptional(out, state.json(), Packer::packString);
    }

    private static QueryableState readState(Unpacker in) {
        return new QueryableState(
                in.unpackString(), readOptional(in, Unpacker::unpackString), readOptional(in, Unpacker::unpackString));
    }

    private static void writeEvent(Packer out, LogRecord event) {
        out.packString(event.emitterType());
        out.packString(event.emitter());
        out.packString(event.position());
        out.packLong(event.timeMillis());
        out.packString(event.type());
        out.packString(event.signature());
        out.packBinary(event.payload());
    }

    private static LogRecord readEvent(Unpacker in) {
        return new LogRecord(
                0,
                in.unpackString(),
                in.unpackString(),
                in.unpackString(),
                in.unpackLong(),
                in.unpackString(),
                in.unpackString(),
                in.unpackBinary());
    }

    private static void writeRequest(Packer out, RequestRow request) {
        out.packString(request.actor());
        out.packString(request.id());
        out.packString(request.message());
        writeOptional(out, request.fingerprint(), Packer::packBinary);
        writeOptional(out, request.reply(), Packer::packBinary);
        out.packLong(request.expiresMillis());
    }

    private static RequestRow readRequest(Unpacker in) {
        return new RequestRow(
                in.unpackString(),
                in.unpackString(),
                in.unpackString(),
                readOptional(in, Unpacker::unpackBinary),
                readOptional(in, Unpacker::unpackBinary),
                in.unpackLong());
    }

    // ---- containers

    static <T> void writeOptional(Packer out, @Nullable T value, BiConsumer<Packer, T> writer) {
        out.packBoolean(value != null);
        if (value != null) {
            writer.accept(out, value);
        }
    }

    static <T> @Nullable T readOptional(Unpacker in, Function<Unpacker, T> reader) {
        return in.unpackBoolean() ? reader.apply(in) : null;
    }

    private static <T> void writeList(Packer out, List<T> values, BiConsumer<Packer, T> writer) {
        out.packInt(values.size());
        values.forEach(each -> writer.accept(out, each));
    }

    private static <T> List<T> readList(Unpacker in, Function<Unpacker, T> reader) {
        var values = new ArrayList<T>();
        for (int left = in.unpackInt(); left > 0; left--) {
            values.add(reader.apply(in));
        }
        return values;
    }
}
