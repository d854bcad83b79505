package dev.casty.runtime.durable.fields;

import dev.casty.codec.CodecException;
import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.runtime.durable.signature.Signatures;
import dev.casty.runtime.durable.tracked.EditReplay;
import dev.casty.runtime.durable.tracked.RawEdits;
import dev.casty.spi.Recorder;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A field's last complete value, the edits that followed it, and the signature of its type. */
final class StoredField {
    /** Empty if the journal contains only edits. */
    byte[] value = {};

    final List<byte[]> edits = new ArrayList<>();
    String signature = Signatures.UNKNOWN;

    /** Which collections are ordered, as {@link dev.casty.spi.StoredFields} gets it. Known only for a converted value. */
    String orders = "";

    StoredField() {}

    StoredField(byte[] value, String signature) {
        this.value = value;
        this.signature = signature;
    }

    StoredField(byte[] value, List<byte[]> edits, String signature) {
        this(value, signature);
        this.edits.addAll(edits);
    }

    /** Replaces the value by that of a later entry, which has its signature unless that is unchanged. */
    void load(byte[] later, String expectedSignature, EntrySignatures signatures) {
        value = later;
        edits.clear();
        signatures.add(expectedSignature, each -> signature = each);
    }

    /** Returns the value with its edits applied. */
    byte[] whole() {
        return edits.isEmpty() ? value : RawEdits.applyKeepingOrder(value, allEdits());
    }

    /**
     * Like {@link #whole}, but compares keys as their class does, because a tracked collection may have logged a key
     * that equals the stored one without having the same bytes.
     *
     * @param codecs passes the field's codecs to a recorder
     * @param onFallback called if the edits could only be applied to the encoded elements
     */
    byte[] replayed(StateEncoder encoder, Consumer<Recorder> codecs, Runnable onFallback) {
        try {
            var replay = replay(encoder, false);
            codecs.accept(replay);
            return encoder.encode(replay::write);
        } catch (RuntimeException e) { // also from the constructor of an element that a later edit removes
            onFallback.run();
            return wholeIfPossible().orElseThrow(() -> e);
        }
    }

    Optional<byte[]> wholeIfPossible() {
        try {
            return Optional.of(whole());
        } catch (CodecException _) {
            return Optional.empty();
        }
    }

    EditReplay replay(StateEncoder encoder, boolean refills) {
        return new EditReplay(
                encoder.reader(value), edits.stream().map(encoder::reader).toList(), refills);
    }

    long bytes() {
        return value.length + edits.stream().mapToLong(each -> each.length).sum();
    }

    /** Returns the edits as one array. */
    byte[] allEdits() {
        var all = new ByteArrayOutputStream();
        edits.forEach(all::writeBytes);
        return RawEdits.concat(all.toByteArray());
    }
}
