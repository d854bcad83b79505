package dev.casty.journal.tool.command;

import dev.casty.codec.Unpacker;
import dev.casty.codec.ValueType;
import dev.casty.journal.tool.console.Suggestions;
import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.state.TypedValue;
import dev.casty.journal.tool.value.MessagePackFormatter;
import dev.casty.journal.tool.value.PrintLimits;
import dev.casty.runtime.durable.inspection.StoredState;
import dev.casty.runtime.durable.signature.Mark;
import dev.casty.runtime.durable.signature.MarkedType;
import dev.casty.runtime.durable.signature.Signatures;
import dev.casty.runtime.durable.signature.TypeShape;
import dev.casty.runtime.durable.signature.TypeShape.Composite;
import dev.casty.runtime.durable.signature.TypeShape.Elements;
import dev.casty.runtime.durable.signature.TypeShape.Entries;
import dev.casty.runtime.durable.signature.TypeShape.Scalar;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks one serialized value against its type signature, at any nesting, by the rules of the generated codecs.
 *
 * <p>A signature has neither the constants of an enum nor, outside of records, the difference between {@code long} and
 * {@code Long}. Such values are reported as unverified. Refs and the output of custom codecs are not checked.
 *
 * <p>The signature is that of the class that last wrote the value, and the current class may be newer. A value that a
 * compatible change would make readable is therefore not an error.
 */
final class ValueCheck {
    private static final String PRIMITIVES = "ZBSCIJFD";
    private static final String NUMBERS = "BSIJFDNE";

    /** The key that precedes a {@code @Required} component. */
    private static final String REQUIRED = "!";

    /** The stack, the behavior's name and the map of its fields don't count toward the nesting limit. */
    private static final int BEHAVIOR_LEVELS = 3;

    private static final PrintLimits EXCERPT = new PrintLimits(3, 40, 8, 10);

    private final TypedValue value;
    private final Unpacker in;
    private final MarkedType type;

    /** An erasure removes components and values, and recovery then fills in placeholders. */
    private final boolean isErased;

    private final Set<String> warnings = new LinkedHashSet<>();
    private final Set<String> unverified = new LinkedHashSet<>();
    private final Set<String> classChanges = new LinkedHashSet<>();

    /**
     * The findings for one value.
     *
     * @param error the first part that doesn't fit its type, or null
     * @param warnings the parts that the actor would ignore, or replace by a default
     * @param unverified the parts that only the actor's class can judge
     * @param classChanges the parts that are right only if the class has changed since it wrote the signature
     */
    record Result(@Nullable String error, Set<String> warnings, Set<String> unverified, Set<String> classChanges) {}

    private enum Nulls {
        ALLOWED,
        FORBIDDEN,
        /** The type was primitive, but may have been boxed since. */
        PRIMITIVE,
        /** The type may be primitive or boxed. */
        UNKNOWN
    }

    private static final class Mismatch extends RuntimeException {
        private static final long serialVersionUID = 1;

        Mismatch(String message) {
            super(message, null, false, false);
        }
    }

    private ValueCheck(TypedValue value) {
        this.value = value;
        in = new Unpacker(Unpooled.wrappedBuffer(value.bytes()));
        type = MarkedType.parse(value.signature());
        isErased = Signatures.isErased(value.signature());
    }

    static Result of(TypedValue value) {
        var check = new ValueCheck(value);
        String error = null;
        try {
            check.checkWhole();
        } catch (Mismatch e) {
            error = e.getMessage();
        }
        return new Result(error, check.warnings, check.unverified, check.classChanges);
    }

    private void checkWhole() {
        var path = Text.printable(value.name());
        if (value.name().equals(StoredState.BEHAVIORS)) {
            checkElements(new Elements(type.shape(), false), Nulls.FORBIDDEN, path, -BEHAVIOR_LEVELS);
        } else {
            check(type.shape(), nullsOf(type.shape()), path, 0);
        }
    }

    private static Nulls nullsOf(TypeShape shape) {
        return isIn(shape, PRIMITIVES) ? Nulls.UNKNOWN : Nulls.ALLOWED;
    }

    private static boolean isIn(TypeShape shape, String letters) {
        return shape instanceof Scalar scalar && letters.indexOf(scalar.letter()) >= 0;
    }

    private void check(TypeShape shape, Nulls nulls, String path, int depth) {
        if (in.tryNil()) {
            checkNull(nulls, path);
            return;
        }
        switch (shape) {
            case Scalar scalar -> checkScalar(scalar, path, depth);
            case Elements elements when elements.isOptional() -> checkElements(elements, Nulls.FORBIDDEN, path, depth);
            case Elements elements -> checkElements(elements, nullsOf(elements.element()), path, depth);
            case Entries entries -> checkEntries(entries, path, depth);
            case Composite parts when parts.isSealed() -> checkSubtype(parts, path, depth);
            case Composite parts -> checkRecord(parts, path, depth);
            case TypeShape.Encoded _ -> in.skip();
            case TypeShape.Unknown _ -> in.skip();
        }
    }

    private void checkNull(Nulls nulls, String path) {
        if (nulls == Nulls.FORBIDDEN && !isErased) {
            throw new Mismatch(path + " must not be null");
        } else if (nulls == Nulls.PRIMITIVE && !isErased) {
            needsNewerClass(path + " is null", "the type is no longer primitive");
        } else if (nulls == Nulls.UNKNOWN && !isErased) {
            unverified.add(path + " is null, which the actor can't read if the type is primitive");
        }
    }

    private void checkScalar(Scalar scalar, String path, int depth) {
        int start = in.offset();
        if (scalar.letter() != 'R' && in.nextType() == ValueType.ARRAY) {
            requireDepth(depth + 1, path);
        }
        if (scalar.letter() == 'e' && in.nextType() == ValueType.STRING) {
            unverified.add(path + " is " + Text.quoted(in.unpackString())
                    + ", which the actor can't read unless its enum has that constant");
            return;
        } else if (scalar.letter() == 'e') {
            throw mismatch(path, "a valid " + TypeShape.label(scalar), start);
        }
        in.skip();
        var bytes = Arrays.copyOfRange(value.bytes(), start, in.offset());
        if (scalar.letter() == 'R' || ScalarTypes.canRead(scalar, bytes)) {
            return;
        }
        var expected = "a valid " + TypeShape.label(scalar) + (scalar.letter() == 'F' ? " (written as in 0.1f)" : "");
        var wider = ScalarTypes.widenedFor(scalar, bytes).orElseThrow(() -> mismatch(path, expected, start));
        needsNewerClass(
                path + " is not " + expected, "the type has been widened, for example to " + TypeShape.label(wider));
    }

    private void needsNewerClass(String problem, String change) {
        classChanges.add(problem + ", so the actor can't start unless " + change);
    }

    private void checkElements(Elements elements, Nulls nulls, String path, int depth) {
        if (!elements.isOptional() && in.nextType() == ValueType.BINARY && isIn(elements.element(), NUMBERS)) {
            in.skip(); // a byte array that has been widened
            return;
        }
        int start = in.offset();
        var expected = elements.isOptional() ? "an optional, written as [] or [value]" : "an array";
        require(ValueType.ARRAY, expected, path, depth + 1);
        int size = in.unpackArrayHeader();
        if (elements.isOptional() && size > 1) {
            throw mismatch(path, expected, start);
        }
        var inner = path + "[]";
        for (int i = 0; i < size; i++) {
            check(elements.element(), nulls, inner, depth + 1);
        }
    }

    private void checkEntries(Entries entries, String path, int depth) {
        require(ValueType.MAP, "a map", path, depth + 1);
        var keys = "a key of " + path;
        var values = path + "[]";
        for (int left = in.unpackMapHeader(); left > 0; left--) {
            check(entries.key(), Nulls.ALLOWED, keys, depth + 1);
            check(entries.value(), Nulls.ALLOWED, values, depth + 1);
        }
    }

    private void checkSubtype(Composite sealed, String path, int depth) {
        int start = in.offset();
        var expected = "a map from one of "
                + Text.printable(String.join(", ", sealed.byName().keySet())) + " to its value";
        require(ValueType.MAP, expected, path, depth + 1);
        var name = in.unpackMapHeader() == 1 && in.nextType() == ValueType.STRING ? in.unpackString() : "";
        var subtype = sealed.find(name);
        if (subtype != null) {
            check(subtype, Nulls.FORBIDDEN, path + "." + Text.printable(name), depth + 1);
        } else if (!name.isEmpty()) {
            in.skip();
            needsNewerClass(
                    path + " has no subtype " + Text.printable(name)
                            + Suggestions.hint(name, sealed.byName().keySet()),
                    "that subtype has been added");
        } else {
            throw mismatch(path, expected, start);
        }
    }

    private void checkRecord(Composite record, String path, int depth) {
        int start = in.offset();
        var expected = "a map from the names of components to their values";
        require(ValueType.MAP, expected, path, record.byName().isEmpty() ? depth : depth + 1);
        var missing = new LinkedHashSet<>(record.byName().keySet());
        var unknown = new ArrayList<String>();
        for (int left = in.unpackMapHeader(); left > 0; left--) {
            if (in.nextType() != ValueType.STRING) {
                throw mismatch(path, expected, start);
            }
            var name = in.unpackString();
            var component = record.find(name);
            missing.remove(name);
            if (component != null) {
                check(component, nullsOf(record, name, component), path + "." + Text.printable(name), depth + 1);
            } else {
                in.skip();
                if (!name.equals(REQUIRED) && !record.is(name, Mark.DROPPED)) {
                    unknown.add(name);
                }
            }
        }
        checkNames(unknown, isErased ? Set.of() : missing, path);
    }

    private Nulls nullsOf(Composite record, String name, TypeShape component) {
        if (!isIn(component, PRIMITIVES) || record.is(name, Mark.BOXED)) {
            return Nulls.ALLOWED;
        }
        return type.hasMarks() ? Nulls.PRIMITIVE : Nulls.UNKNOWN;
    }

    /** A class may gain or lose components, but an unknown one in place of a known one is probably a typo. */
    private void checkNames(List<String> unknown, Set<String> missing, String path) {
        if (!unknown.isEmpty() && !missing.isEmpty()) {
            classChanges.add(path + " has no component " + Text.printable(unknown.getFirst())
                    + Suggestions.hint(unknown.getFirst(), missing) + ", and lacks "
                    + Text.printable(String.join(", ", missing))
                    + ", so the actor loses the value unless its class has changed accordingly");
            return;
        }
        unknown.forEach(each -> warnings.add(path + " has no component " + Text.printable(each)
                + ", so the actor ignores it unless its class does"));
        missing.forEach(each ->
                warnings.add(path + " lacks the component " + Text.printable(each) + ", which gets its default value"));
    }

    private void require(ValueType kind, String expected, String path, int depth) {
        if (in.nextType() != kind) {
            throw mismatch(path, expected, in.offset());
        }
        requireDepth(depth, path);
    }

    private static void requireDepth(int depth, String path) {
        if (depth > Unpacker.MAX_DEPTH) {
            throw new Mismatch(path + " must not be nested more than " + Unpacker.MAX_DEPTH + " levels deep");
        }
    }

    private Mismatch mismatch(String path, String expected, int start) {
        var rest = Arrays.copyOfRange(value.bytes(), start, value.bytes().length);
        return new Mismatch(path + " must be " + expected + ", but is "
                + MessagePackFormatter.format(rest, EXCERPT).line());
    }
}
