package dev.casty.runtime.durable.fields;

import dev.casty.runtime.durable.signature.Signatures;
import dev.casty.runtime.durable.tracked.RawEdits;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;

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

    /** Returns the edits as one array. */
    byte[] allEdits() {
        var all = new ByteArrayOutputStream();
        edits.forEach(all::writeBytes);
        return RawEdits.concat(all.toByteArray());
    }
}
