package dev.casty.runtime.durable;

import dev.casty.StateException;
import dev.casty.codec.CodecException;
import dev.casty.runtime.recording.EditRecorder;
import dev.casty.runtime.recording.EditReplay;
import dev.casty.runtime.signature.Signatures;
import dev.casty.spi.Detection;
import dev.casty.spi.StateType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one field of an actor held when the last handler ended, and how it is noticed that it holds something else.
 *
 * @param <A> the actor's class
 */
abstract class FieldMemory<A> {
    final StateType<A> type;
    final int field;
    final Encoder encoder;
    final EditRecorder recorder;
    /** The whole value as it was encoded last; null if that is not known. */
    byte @Nullable [] encoding;
    /** As what the value was written that the entries have; null if no entry has the field. */
    private @Nullable String written;
    /** What has come after {@link #encoding}, until it is restored. */
    private @Nullable List<byte[]> edits;

    /** A value that won't change any more. */
    interface Copy {
        /** Encodes it. Any thread. */
        byte[] encode(Encoder encoder);
    }

    FieldMemory(StateType<A> type, int field, Encoder encoder, EditRecorder recorder) {
        this.type = type;
        this.field = field;
        this.encoder = encoder;
        this.recorder = recorder;
    }

    static <A> FieldMemory<A> of(StateType<A> type, int field, Encoder encoder, EditRecorder recorder) {
        return switch (type.detection(field)) {
            case BITS -> new BitsMemory<>(type, field, encoder, recorder);
            case IDENTITY -> new IdentityMemory<>(type, field, encoder, recorder);
            case EDITS -> new EditsMemory<>(type, field, encoder, recorder);
            case ENCODING -> new EncodingMemory<>(type, field, encoder, recorder);
        };
    }

    boolean isSaved() {
        return written != null;
    }

    /** As what the field is written. */
    final String signature() {
        return type.signature(field);
    }

    /** Whether the entries say something else of the field's type than is true from now on. */
    final boolean isSignatureNews() {
        return !signature().equals(written == null ? Signatures.UNKNOWN : written);
    }

    /** Whether edits may follow what the entries have: they are of the type that the field has now. */
    final boolean isEditable() {
        return written != null && (written.equals(Signatures.UNKNOWN) || !isSignatureNews());
    }

    // ---- reading

    final void load(byte[] value) {
        encoding = value;
        edits = null;
        written = written == null ? Signatures.UNKNOWN : written;
    }

    /** As what the values were written that were loaded. */
    final void loadSignature(String signature) {
        written = signature;
    }

    final void loadEdits(byte[] some) {
        var all = edits == null ? new ArrayList<byte[]>() : edits;
        all.add(some);
        edits = all;
    }

    /** Gives a new instance what is known, and begins to watch. */
    final void restore(A actor) {
        checkSignature();
        try {
            if (edits != null) {
                replay(actor, edits);
            } else if (encoding != null && written != null) {
                type.read(actor, field, encoder.reader(encoding));
            }
        } catch (RuntimeException e) { // a codec's, or that of a constructor that was given what was read
            throw new StateException(
                    label() + " of " + type.name() + " can't be read back: " + StateMemory.reason(e)
                            + ". Has its type changed?",
                    e);
        }
        try {
            begin(actor);
        } catch (CodecException e) {
            throw unwritable(e);
        }
    }

    /** Bytes of another type may be read without a word: an {@code Instant} and a {@code Duration} look alike. */
    private void checkSignature() {
        try {
            Signatures.requireReadable(written == null ? Signatures.UNKNOWN : written, signature());
        } catch (CodecException e) {
            throw new StateException(
                    label() + " of " + type.name() + " can't be read back: " + e.getMessage()
                            + ". Put the new type into a field of another name, or name a codec that reads the old one"
                            + " with @EncodedBy",
                    e);
        }
    }

    private void replay(A actor, List<byte[]> all) {
        var whole = encoding;
        if (whole == null) {
            throw new IllegalStateException("it was written as edits of a collection, and there is none");
        }
        var replay = new EditReplay(
                encoder.reader(whole), all.stream().map(encoder::reader).toList());
        type.recorded(actor, field, replay);
        if (type.detection(field) != Detection.EDITS) { // it was such a field when the edits were written
            type.read(actor, field, encoder.reader(encoder.encode(replay::write)));
        }
        edits = null;
        encoding = null;
    }

    private String label() {
        var name = type.key(field).name();
        return name.equals(StateType.CUSTOM) ? "the state" : "the field " + name;
    }

    /** Notes what the field of a new instance holds. */
    void begin(A actor) {
        watch(actor);
    }

    /** Notes what the field of an instance holds. */
    abstract void watch(A actor);

    // ---- noticing

    /** What is different since the last time; null if nothing is. Does not count as known before {@link #accept}. */
    abstract @Nullable FieldChange detect(A actor);

    /** As {@link #detect}, and says which field it is that can't be written. */
    final @Nullable FieldChange change(A actor) {
        try {
            return detect(actor);
        } catch (CodecException e) {
            throw unwritable(e);
        }
    }

    /** All of it, whether it has changed or not. */
    final FieldChange whole(A actor) {
        try {
            return new FieldChange(encode(actor), false);
        } catch (CodecException e) {
            throw unwritable(e);
        }
    }

    private CodecException unwritable(CodecException e) {
        return new CodecException(label() + " of " + type.name() + " can't be written: " + e.getMessage(), e);
    }

    /** What was detected counts as known. */
    void accept(A actor, FieldChange change) {
        encoding = change.value();
        written = change.isEdits() ? written : signature();
        watch(actor);
    }

    /** The whole value, as it was when it was last accepted, which is what the actor holds. */
    Copy copy(A actor) {
        var known = encoding == null ? encode(actor) : encoding;
        return any -> known;
    }

    /** The same value at once; null if it is not known by now, and takes more than so many bytes. */
    final byte @Nullable [] valueUpTo(int maxBytes, A actor) {
        var known = encoding;
        return known == null ? encoder.encodeUpTo(maxBytes, out -> type.write(actor, field, out.ofField())) : known;
    }

    final byte[] encode(A actor) {
        return encoder.encode(out -> type.write(actor, field, out.ofField()));
    }

    final @Nullable FieldChange encodeIfOther(A actor, byte @Nullable [] known) {
        var other = encoder.encodeIfOther(out -> type.write(actor, field, out.ofField()), known);
        return other == null ? null : new FieldChange(other, false);
    }
}
