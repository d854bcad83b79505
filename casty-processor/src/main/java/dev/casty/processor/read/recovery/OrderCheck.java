package dev.casty.processor.read.recovery;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.RecoveryHazard;
import dev.casty.processor.model.RecoveryHazard.LostOrder;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.type.JdkTypes;
import dev.casty.processor.model.type.TypeShape.Plain;
import dev.casty.processor.read.flow.Fields;
import dev.casty.processor.read.flow.Site;
import dev.casty.processor.read.source.SourceMember;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds collections whose order recovery can't restore. Only the elements are stored. The collection in a field gets
 * its class and comparator from the one that the constructor creates, and any other gets them from its declared type.
 */
record OrderCheck(ActorCode code) {
    private static final Pattern SORTED_TYPE = Pattern.compile("(Sorted|Navigable|Tree|Enum)(Map|Set)|PriorityQueue");

    /** The expressions that give a field no collection to take the order from. */
    private static final Pattern UNMODIFIABLE = Pattern.compile("null|(.* )?(of|copyOf|empty\\w+) \\(.*");

    Stream<RecoveryHazard> hazards() {
        var inFields = code.mutable().stream().flatMap(field -> inField(field).limit(1));
        var inBehaviors = code.durable()
                .behaviorFields()
                .flatMap(each -> collectionsIn(each.type()))
                .toList();
        return Stream.concat(
                inFields,
                nested(Fields.BEHAVIORS, "", inBehaviors, code.durable().origin())
                        .limit(1));
    }

    private Stream<RecoveryHazard> inField(Field field) {
        var own = code.types().shape(field.type());
        var slots =
                collectionsIn(field.type()).filter(each -> !each.equals(own)).toList();
        return Stream.concat(assigned(field), nested(field.name(), field.name(), slots, field.origin()));
    }

    private Stream<RecoveryHazard> assigned(Field field) {
        if (!(code.types().shape(field.type()) instanceof Plain declared) || !JdkTypes.isCollection(declared.name())) {
            return Stream.empty();
        }
        var initial = code.flow().construction().assigned(field.name()).stream()
                .filter(each -> each.isCreation()
                        || !UNMODIFIABLE
                                .matcher(String.join(" ", each.code().list()))
                                .matches())
                .toList();
        if (!initial.stream().allMatch(Site::isCreation) || isRebuiltAtStart(field, declared)) {
            return Stream.empty(); // it may have any order
        }
        var templates = initial.stream().map(Ordering::of).toList();
        return code.flow().handlers().stream()
                .flatMap(run -> run.assigned(field.name()).stream()
                        .filter(Site::isCreation)
                        .map(Ordering::of)
                        .filter(each -> fits(each, declared) && !each.isBorrowed())
                        .filter(each -> templates.isEmpty()
                                ? isRefused(each, declared) || (!isStored(each, declared) && code.isModified(field))
                                : templates.stream().noneMatch(template -> isKept(each, template, declared)))
                        .map(each -> new LostOrder(
                                field.name(), each.collectionClass(), run.method(), false, field.origin())));
    }

    /** A start hook that always creates a new collection gives it its order after recovery. */
    private boolean isRebuiltAtStart(Field field, Plain declared) {
        return !JdkTypes.mayNeedComparator(declared.name())
                && runsOf("OnStart")
                        .anyMatch(run -> code.flow()
                                .paths(run)
                                .allMatch(path ->
                                        path.assigned(field.name()).stream().anyMatch(Site::isCreation)));
    }

    private Stream<Fields> runsOf(String annotation) {
        var names = code.source().methods(List.of()).stream()
                .filter(each -> each.hasAnnotation(annotation))
                .map(SourceMember::name)
                .toList();
        return code.flow().handlers().stream().filter(run -> names.contains(run.method()));
    }

    /** Finds the sorted fields that a {@code @LoadState} method replaces with a collection from the saved value. */
    Stream<RecoveryHazard> hazardsOfLoading() {
        var slots = code.durable().saves().stream()
                .flatMap(each -> collectionsIn(each.returnType()))
                .toList();
        return code.durable().fields().stream()
                .filter(field -> runsOf("LoadState")
                        .anyMatch(run -> run.assigned(field.name()).stream().anyMatch(each -> !each.isCreation())))
                .flatMap(field -> code.flow().construction().assigned(field.name()).stream()
                        .map(Ordering::of)
                        .filter(each -> each.isSorted() && isLostIn(slots, each))
                        .map(each -> new LostOrder(field.name(), each.collectionClass(), "", true, field.origin())));
    }

    /** Checks the collections inside a value, which may be in any of the {@code slots}. */
    private Stream<RecoveryHazard> nested(String variable, String field, List<Plain> slots, Origin origin) {
        return code.runs()
                .flatMap(run -> run.ever(variable).elements().stream()
                        .filter(Site::isCreation)
                        .map(Ordering::of)
                        .filter(each -> isLostIn(slots, each))
                        .map(each -> new LostOrder(field, each.collectionClass(), run.method(), true, origin)));
    }

    /** Returns whether some of the slots can hold the collection, but none of those restores its order. */
    private static boolean isLostIn(List<Plain> slots, Ordering collection) {
        var fitting = slots.stream().filter(slot -> fits(collection, slot)).toList();
        return !fitting.isEmpty() && fitting.stream().noneMatch(slot -> isStored(collection, slot));
    }

    private Stream<Plain> collectionsIn(TypeName type) {
        return code.storedTypes(type).stream()
                .map(code.types()::shape)
                .flatMap(each -> each instanceof Plain plain && JdkTypes.isCollection(plain.name())
                        ? Stream.of(plain)
                        : Stream.empty());
    }

    /** Returns whether a variable of the declared type can hold the collection, as far as its order matters. */
    private static boolean fits(Ordering collection, Plain declared) {
        var name = declared.name().simpleName();
        return collection.isMap()
                ? name.endsWith("Map")
                : name.endsWith("Collection") || name.endsWith(collection.isSet() ? "Set" : "Queue");
    }

    /** Returns whether the declared type and the stored value are enough to restore the order. */
    private static boolean isStored(Ordering collection, Plain declared) {
        var name = declared.name().simpleName();
        if (!collection.isSorted()) {
            return !collection.isCustom() && (!collection.isSet() || name.endsWith("Set"));
        }
        boolean isNatural = collection.comparator().isEmpty();
        if (SORTED_TYPE.matcher(name).matches()) {
            return isNatural || collection.ignoresCase();
        }
        boolean hasDecimals = declared.arguments().stream().limit(1).anyMatch(ClassName.get(BigDecimal.class)::equals);
        return !collection.isHeap() && (collection.ignoresCase() || (isNatural && hasDecimals));
    }

    /** Returns whether the runtime refuses to store the collection, unless the constructor creates one like it. */
    private static boolean isRefused(Ordering collection, Plain declared) {
        var name = declared.name().simpleName();
        return !isStored(collection, declared) && (SORTED_TYPE.matcher(name).matches() || name.equals("Queue"));
    }

    /** Returns whether a collection is the same after it has been recovered into one like the template. */
    private static boolean isKept(Ordering collection, Ordering template, Plain declared) {
        if (collection.isSorted()) {
            return collection.sortsLike(template) || (isStored(collection, declared) && !template.isSorted());
        }
        return collection.isSet() == template.isSet()
                && collection.isCustom() == template.isCustom()
                && !template.isHeap()
                && !(collection.isLinked() && (template.isHashed() || template.isSorted()));
    }
}
