package dev.casty.processor.evolution;

import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.type.SubtypeNames;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.Schema;
import dev.casty.processor.schema.SchemaType;
import dev.casty.processor.schema.Verb;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;

/** Checks recursively that values stored with an old type can be read as the current type. */
final class TypeComparison {
    private final Evolution evolution;

    /** The name of the migration that reads the values; empty if the actor does. */
    private final String migration;

    private final List<Violation> found = new ArrayList<>();
    private final List<Violation> risks = new ArrayList<>();
    private final Set<Pair> seen = new HashSet<>();
    private final Queue<Pair> pending = new ArrayDeque<>();

    /**
     * How a value is used.
     *
     * @param isKey whether it is a set element or a map key
     * @param isSent whether older nodes read it too
     * @param isRefilled whether it is a final collection, which keeps the comparator that the constructor gave it
     */
    record Use(boolean isKey, boolean isSent, boolean isRefilled) {
        static final Use STORED = new Use(false, false, false);
        static final Use REFILLED = new Use(false, false, true);
        static final Use SENT = new Use(false, true, false);

        Use ofElement(boolean isElementKey) {
            return new Use(isKey || isElementKey, isSent, false);
        }
    }

    /** A stored user-defined type and the type that reads it now. */
    private record Pair(String written, String read, Use use) {}

    TypeComparison(Evolution evolution) {
        this(evolution, "");
    }

    TypeComparison(Evolution evolution, String migration) {
        this.evolution = evolution;
        this.migration = migration;
    }

    /**
     * Compares the stored type of a part with its current type.
     *
     * @param written the part's line in the schema file
     * @param read the current type
     * @param what the part's name, for use in messages
     */
    void compare(Fact written, String read, String what, Origin origin, Use use) {
        compare(written, written.type(), read, what, origin, use);
    }

    /** Compares one of several types in a line. */
    void compare(Fact line, String written, String read, String what, Origin origin, Use use) {
        var from = SchemaType.parse(written);
        var to = SchemaType.parse(read);
        (ValueConversions.losesNull(from, to)
                        ? Optional.of("stored values may be null, which " + to.label() + " cannot hold")
                        : incompatibility(from, to, use))
                .ifPresent(reason -> reject(line, from, to, what, origin, reason));
    }

    /** Checks that a part of the class {@code holder} accepts the nulls that may have been stored for it. */
    void compareNulls(Fact written, String holder, String what, Origin origin) {
        new NullMarks(evolution).check(written, holder, what, origin).ifPresent(found::add);
    }

    /** Records that the stored type can't be read as the current type. */
    void reject(Fact line, SchemaType written, SchemaType read, String what, Origin origin, String reason) {
        found.add(Violation.of(
                        Code.UNREADABLE_TYPE, origin, what + " changed from " + written.label() + " to " + read.label())
                .because(reason, evolution.quoted(line))
                .help(
                        "keep the old type, or convert stored state with a @Migrate method;",
                        "or use @EncodedBy with a codec that also reads the old type;",
                        "if no data of the old type remains, delete the line from " + evolution.file()));
    }

    /** Records the removed and added parts that the source must acknowledge. */
    void checkRisks(FieldChanges changes) {
        changes.checkLosses(migration).or(changes::checkDefaults).ifPresent(risks::add);
    }

    /** Compares the parts of all types that were reached, and adds everything that was found to the two lists. */
    void finish(List<Violation> allIncompatibilities, List<Violation> allRisks) {
        for (var next = pending.poll(); next != null; next = pending.poll()) {
            compareParts(next);
        }
        allIncompatibilities.addAll(found);
        allRisks.addAll(risks);
    }

    /** Returns whether one type can be read as another, ignoring changes inside user-defined types. */
    boolean areReadable(String written, String read) {
        return incompatibility(SchemaType.parse(written), SchemaType.parse(read), Use.STORED)
                .isEmpty();
    }

    /** Returns the reason why some stored values can't be read as the current type, if there is one. */
    private Optional<String> incompatibility(SchemaType written, SchemaType read, Use use) {
        if (!read.codec().isEmpty() || !written.codec().isEmpty()) {
            return compareCodecs(written, read, use);
        }
        var from = kind(evolution.recorded(), written);
        var to = kind(evolution.current(), read);
        if (from.isPresent() && from.equals(to)) {
            var pair = new Pair(written.text(), read.text(), use);
            if (seen.add(pair)) {
                pending.add(pair);
            }
            return Optional.empty();
        }
        if (from.isPresent() || to.isPresent()) {
            boolean isText = from.equals(Optional.of(Verb.IS)) && read.text().equals("String");
            return isText ? Optional.empty() : notConvertible(written, read);
        }
        return ContainerKind.of(written) == ContainerKind.NONE && ContainerKind.of(read) == ContainerKind.NONE
                ? compareValues(written, read, use)
                : compareContents(written, read, use);
    }

    private static Optional<String> notConvertible(SchemaType written, SchemaType read) {
        return Optional.of("not every value of " + written.label() + " can be read as " + read.label());
    }

    /**
     * Only the same codec can read a custom encoding. A new codec can read the default encoding, but older nodes don't
     * have it.
     */
    private static Optional<String> compareCodecs(SchemaType written, SchemaType read, Use use) {
        if (written.codec().equals(read.codec())) {
            return Optional.empty();
        }
        if (!written.codec().isEmpty()) {
            return Optional.of("values written by " + written.codec() + " can only be read by that codec");
        }
        return use.isSent()
                ? Optional.of("nodes of the previous version do not have " + read.codec())
                : Optional.empty();
    }

    private Optional<String> compareValues(SchemaType written, SchemaType read, Use use) {
        if (written.name().equals("ReplyTo") && read.name().equals("ReplyTo")) {
            return incompatibility(written.arguments().get(0), read.arguments().get(0), use);
        }
        if (!ValueConversions.areReadable(written, read)) {
            return notConvertible(written, read);
        }
        return use.isSent() && !ValueConversions.areReadableBack(written, read)
                ? Optional.of("nodes of the previous version cannot read " + read.label() + " as " + written.label())
                : Optional.empty();
    }

    private Optional<String> compareContents(SchemaType written, SchemaType read, Use use) {
        if (!ContainerKind.areReadable(written, read)) {
            return notConvertible(written, read);
        }
        if (use.isSent()
                && ContainerKind.of(written) == ContainerKind.BYTES
                && ContainerKind.of(read) != ContainerKind.BYTES) {
            return Optional.of("nodes of the previous version cannot read " + read.label() + " as " + written.label());
        }
        var from = ContainerKind.contents(written);
        var to = ContainerKind.contents(read);
        if (ContainerKind.isSorted(read)
                && !ContainerKind.isSorted(written)
                && !use.isRefilled()
                && lacksOrder(to.get(0))) {
            return Optional.of("a " + read.name() + " is restored in natural order, but "
                    + to.get(0).label() + " is not Comparable");
        }
        for (int i = 0; i < from.size(); i++) {
            boolean isKey = ContainerKind.of(read) == ContainerKind.SET
                    || (ContainerKind.of(read) == ContainerKind.MAP && i == 0);
            var incompatibility = incompatibility(from.get(i), to.get(i), use.ofElement(isKey));
            if (incompatibility.isPresent()) {
                return incompatibility;
            }
        }
        return Optional.empty();
    }

    private boolean lacksOrder(SchemaType type) {
        var permitted = evolution.current().parts(type.text(), Verb.PERMITS);
        if (!evolution.current().hasSubject(type.text())) {
            return ContainerKind.of(type) != ContainerKind.NONE || ValueConversions.lacksOrder(type);
        }
        return evolution.declarations().lacksNaturalOrder(type.text())
                && (permitted.isEmpty()
                        || permitted.stream().anyMatch(each -> lacksOrder(SchemaType.parse(each.type()))));
    }

    /** Returns the verb that identifies a type as a record, enum or sealed type; empty if it is not user-defined. */
    private static Optional<Verb> kind(Schema schema, SchemaType type) {
        return schema.of(type.text()).stream()
                .map(Fact::verb)
                .filter(Verb::isOfType)
                .findFirst();
    }

    private void compareParts(Pair pair) {
        for (var verb : List.of(Verb.HAS, Verb.IS, Verb.PERMITS)) {
            var gone = evolution.removed(pair.written(), pair.read(), verb).stream()
                    .filter(each -> readers(pair, each).isEmpty());
            if (verb != Verb.HAS || pair.use().isKey()) {
                gone.forEach(each -> found.add(RemovalError.of(evolution, each, pair.read())));
            }
        }
        checkRisks(new FieldChanges(evolution, pair.written(), pair.read(), Verb.HAS));
        for (var written : evolution.recorded().of(pair.written())) {
            for (var read : readers(pair, written)) {
                if (!read.type().isEmpty()) {
                    var what = written.name() + " of " + evolution.labelOf(pair.read());
                    compare(written, read.type(), what, evolution.origin(read), pair.use());
                    compareNulls(written, pair.read(), what, evolution.origin(read));
                }
            }
        }
    }

    /** Returns the current parts that read a stored part. Older nodes can't read a subtype under a new name. */
    private List<Fact> readers(Pair pair, Fact written) {
        var sameName = evolution.current().part(pair.read(), written.verb(), written.name());
        if (!sameName.isEmpty() || written.verb() != Verb.PERMITS || pair.use().isSent()) {
            return sameName;
        }
        var subtypes = evolution.current().parts(pair.read(), Verb.PERMITS);
        var names = subtypes.stream().map(Fact::name).toList();
        return subtypes.stream()
                .filter(each -> SubtypeNames.alias(each.name(), names).equals(Optional.of(written.name())))
                .toList();
    }
}
