package dev.casty.runtime.durable.fields;

import dev.casty.codec.Key;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.format.FieldChange;
import dev.casty.runtime.durable.format.PartChanges;
import dev.casty.runtime.durable.format.StateDelta;
import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.runtime.durable.format.StateSchema;
import dev.casty.spi.StateType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a snapshot whose fields are not those of the actor's class, because they belong to an earlier version or
 * include unknown ones.
 */
record StoredSnapshot(String name, List<String> fields, List<String> signatures, String behaviorSignature)
        implements StateSchema {
    /** Edits are written as they are, because only a field's own class applies them reliably. */
    static byte[] encode(
            String className,
            int version,
            Map<String, StoredField> fields,
            StoredField behaviors,
            @Nullable PartChanges parts,
            StateEncoder encoder) {
        var names = new ArrayList<String>();
        var signatures = new ArrayList<String>();
        var values = new ArrayList<FieldChange>();
        fields.forEach((name, field) -> {
            values.add(new FieldChange(field.value, false));
            if (!field.edits.isEmpty()) {
                values.add(new FieldChange(field.allEdits(), true));
            }
            while (names.size() < values.size()) {
                names.add(name);
                signatures.add(field.signature);
            }
        });
        return EntryWriter.write(
                new StoredSnapshot(className, names, signatures, behaviors.signature),
                version,
                new StateDelta(values.toArray(FieldChange[]::new), behaviors.value, true, true, parts),
                encoder);
    }

    @Override
    public Key key(int field) {
        return Key.of(fields.get(field));
    }

    @Override
    public String signature(int field) {
        return signatures.get(field);
    }

    @Override
    public boolean isCustom() {
        return fields.contains(StateType.CUSTOM);
    }
}
