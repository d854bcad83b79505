package dev.casty.processor.generate.codec;

import static java.util.Map.entry;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.Durability.BehaviorState;
import dev.casty.processor.model.FollowedType;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.type.JdkTypes;
import dev.casty.processor.model.type.KotlinType.DataClass;
import dev.casty.processor.model.type.TypeShape;
import dev.casty.processor.model.type.TypeShape.AnyReference;
import dev.casty.processor.model.type.TypeShape.Array;
import dev.casty.processor.model.type.TypeShape.Component;
import dev.casty.processor.model.type.TypeShape.Custom;
import dev.casty.processor.model.type.TypeShape.Enumeration;
import dev.casty.processor.model.type.TypeShape.Plain;
import dev.casty.processor.model.type.TypeShape.Primitive;
import dev.casty.processor.model.type.TypeShape.Product;
import dev.casty.processor.model.type.TypeShape.Reference;
import dev.casty.processor.model.type.TypeShape.Singleton;
import dev.casty.processor.model.type.TypeShape.Sum;
import dev.casty.processor.model.type.TypeShape.TypedRecipient;
import dev.casty.processor.model.type.TypeTable;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Generates the signature of a type: a compact string that records how its values are serialized, so that a later
 * version doesn't misread an {@code Instant} as a {@code Duration}. The runtime's {@code signature} package documents
 * and parses the syntax.
 */
public final class SignatureWriter {
    /** The signature of an unknown type. */
    static final String UNKNOWN = ".";

    /** A signature must fit into a string constant of a class file. */
    private static final int MAX_CHARS = 16_000;

    private static final int MAX_BYTES_WITH_MARKS = 60_000;

    private static final char SENSITIVE = '*';
    private static final char REQUIRED = '!';
    private static final char DROPPED = '-';
    private static final char BOXED = '?';
    private static final char DEFAULTED = '=';

    private static final char ORDERED = 'o';
    private static final char UNORDERED = 'u';

    private static final Map<String, String> VALUES = Map.ofEntries(
            entry("boolean", "Z"),
            entry("byte", "B"),
            entry("short", "S"),
            entry("char", "C"),
            entry("int", "I"),
            entry("long", "J"),
            entry("float", "F"),
            entry("double", "D"),
            entry("java.lang.String", "T"),
            entry("java.math.BigInteger", "N"),
            entry("java.math.BigDecimal", "E"),
            entry("java.net.URI", "A"),
            entry("java.util.UUID", "U"),
            entry("java.util.OptionalInt", "?I"),
            entry("java.util.OptionalLong", "?J"),
            entry("java.util.OptionalDouble", "?D"),
            entry("java.time.Duration", "u"),
            entry("java.time.Instant", "i"),
            entry("java.time.LocalDate", "d"),
            entry("java.time.LocalDateTime", "l"),
            entry("java.time.LocalTime", "t"),
            entry("java.time.MonthDay", "n"),
            entry("java.time.OffsetDateTime", "o"),
            entry("java.time.OffsetTime", "f"),
            entry("java.time.Period", "p"),
            entry("java.time.Year", "y"),
            entry("java.time.YearMonth", "m"),
            entry("java.time.ZoneId", "r"),
            entry("java.time.ZoneOffset", "s"),
            entry("java.time.ZonedDateTime", "z"));

    private final TypeTable types;
    private final StringBuilder text = new StringBuilder();
    private final StringBuilder marks = new StringBuilder("|");
    private final StringBuilder orders = new StringBuilder();
    /** The numbers of the records and sealed types seen so far. A repeated type is written as a back reference. */
    private final Map<TypeName, Integer> backReferences = new HashMap<>();

    private int groups;

    private SignatureWriter(TypeTable types) {
        this.types = types;
    }

    public static String of(TypeTable types, TypeName type) {
        return of(types, type, false);
    }

    /** Returns the signature of a field, which may be sensitive as a whole. */
    public static String of(TypeTable types, TypeName type, boolean isSensitive) {
        var writer = new SignatureWriter(types);
        if (isSensitive) {
            writer.marks.append(SENSITIVE).append(':');
        }
        writer.write(type);
        return writer.text();
    }

    /**
     * Returns which collections in a type's signature are ordered, as {@code StoredFields.put} takes it, or empty if none is.
     * The signature itself doesn't distinguish a list from a set.
     */
    public static Optional<String> orders(TypeTable types, TypeName type) {
        var writer = new SignatureWriter(types);
        writer.write(type);
        return Optional.of(writer.orders.toString()).filter(each -> each.indexOf(ORDERED) >= 0);
    }

    /**
     * Returns the signature of a constructor's arguments, in the form of a record. It is empty if all of them have
     * simple types, which the parameter list already identifies.
     */
    public static Optional<String> ofArguments(TypeTable types, List<Parameter> parameters) {
        var writer = new SignatureWriter(types);
        writer.begin('(');
        parameters.forEach(each -> writer.part(each.name(), each.type()));
        writer.end(')');
        boolean hasParts =
                parameters.stream().anyMatch(each -> of(types, each.type()).indexOf('|') > 1);
        return hasParts ? Optional.of(writer.text()) : Optional.empty();
    }

    /** Returns the signature of the behaviors with their persisted fields, in the form of a sealed type. */
    public static String ofBehaviors(TypeTable types, List<BehaviorState> behaviors) {
        var writer = new SignatureWriter(types);
        writer.begin('<');
        behaviors.forEach(writer::write);
        writer.end('>');
        return writer.text();
    }

    /** Returns the signature of an {@code Emitted} with several event types, as a record with a component for each. */
    static String ofEmitted(TypeTable types, List<FollowedType> followed) {
        var writer = new SignatureWriter(types);
        writer.begin('(');
        followed.forEach(each -> writer.part(each.stableName(), each.name()));
        writer.end(')');
        return writer.text();
    }

    private void write(BehaviorState behavior) {
        name(behavior.stableName());
        int group = begin('(');
        markDropped(group, behavior.declaration().name());
        for (var each : behavior.restoredFields()) {
            markValue(group, each.stableName(), each.type(), each.isSensitive(), each.isRequired());
            part(each.stableName(), each.type());
        }
        end(')');
    }

    private String text() {
        if (text.length() > MAX_CHARS) {
            return UNKNOWN;
        }
        var marked = text.toString() + marks;
        return marked.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES_WITH_MARKS ? text.toString() : marked;
    }

    private void markComponents(int group, TypeName type, List<Component> components) {
        markDropped(group, type);
        for (var each : components) {
            markValue(group, each.stableName(), each.type(), each.isSensitive(), each.isRequired());
        }
        for (var each : types.dataClass(type).map(DataClass::properties).orElse(List.of())) {
            mark(DEFAULTED, group, each.component().stableName(), each.hasOwnValue());
        }
    }

    private void markValue(int group, String name, TypeName type, boolean isSensitive, boolean isRequired) {
        mark(SENSITIVE, group, name, isSensitive);
        mark(REQUIRED, group, name, isRequired);
        mark(BOXED, group, name, type.isBoxedPrimitive());
    }

    private void markDropped(int group, TypeName type) {
        types.marks().droppedFrom(type).forEach(each -> mark(DROPPED, group, each, true));
    }

    // *0.email:
    private void mark(char mark, int group, String name, boolean applies) {
        if (applies) {
            marks.append(mark)
                    .append(group)
                    .append('.')
                    .append(escaped(name, ':'))
                    .append(':');
        }
    }

    private void write(TypeName declared) {
        var type = TypeNames.upperBound(declared);
        var number = backReferences.get(type);
        if (number != null) {
            text.append('#').append(number).append(';');
        } else if (text.length() <= MAX_CHARS) {
            write(type, types.shape(type));
        }
    }

    private void write(TypeName type, TypeShape shape) {
        switch (shape) {
            case Primitive _ -> value(type);
            case Enumeration _ -> text.append('e');
            case Reference _ -> text.append('R');
            case AnyReference _ -> text.append('R');
            case TypedRecipient _ -> text.append('R');
            case Custom custom ->
                text.append('"').append(escaped(custom.stableName(), '"')).append('"');
            case Array(var component) -> {
                if (ArrayTypeName.of(TypeName.BYTE).equals(type)) {
                    text.append('X');
                } else {
                    text.append('[');
                    orders.append(ORDERED);
                    write(component);
                }
            }
            case Singleton _ -> {
                markDropped(begin(type, '('), type);
                end(')');
            }
            case Product(var components) -> {
                int group = begin(type, '(');
                markComponents(group, type, components);
                components.forEach(each -> part(each.stableName(), each.type()));
                end(')');
            }
            case Sum(var alternatives, var _) -> {
                int group = begin(type, '<');
                for (var each : alternatives) {
                    mark(SENSITIVE, group, each.stableName(), types.marks().isSensitive(each.type()));
                    part(each.stableName(), each.type());
                }
                end('>');
            }
            case Plain plain when !JdkTypes.isContainer(plain.name()) -> value(type);
            case Plain container -> {
                text.append(JdkTypes.isMap(container.name()) ? '{' : JdkTypes.isOptional(container.name()) ? '?' : '[');
                if (!JdkTypes.isOptional(container.name())) {
                    orders.append(JdkTypes.isOrdered(container.name()) ? ORDERED : UNORDERED);
                }
                container.arguments().forEach(this::write);
            }
            default -> text.append(UNKNOWN);
        }
    }

    private void value(TypeName type) {
        var plain = type.isBoxedPrimitive() ? type.unbox() : type;
        text.append(VALUES.getOrDefault(plain.toString(), UNKNOWN));
    }

    private int begin(TypeName type, char bracket) {
        backReferences.put(type, groups);
        return begin(bracket);
    }

    /** Starts a record or sealed type, and returns its number. */
    private int begin(char bracket) {
        text.append(bracket);
        return groups++;
    }

    private void end(char bracket) {
        text.append(bracket);
    }

    private void part(String name, TypeName type) {
        name(name);
        write(type);
    }

    private void name(String name) {
        text.append(escaped(name, ':')).append(':');
    }

    /** Escapes the delimiter that ends a name. */
    private static String escaped(String name, char mark) {
        return name.replace("\\", "\\\\").replace("" + mark, "\\" + mark);
    }
}
