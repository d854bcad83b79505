package dev.casty.processor.read.recovery;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.Durability.Sharing;
import dev.casty.processor.model.RecoveryHazard;
import dev.casty.processor.model.RecoveryHazard.StaleHolder;
import dev.casty.processor.model.type.JdkTypes;
import dev.casty.processor.model.type.TypeShape;
import dev.casty.processor.read.flow.Fields;
import dev.casty.processor.read.flow.Site;
import dev.casty.processor.read.source.FieldUses;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the persisted values that a <em>holder</em> also refers to: a field that is not persisted, such as a helper
 * object or a view.
 *
 * <p>The runtime replaces a field's collection with a wrapper after the code that assigned it has ended, and with a new
 * collection during recovery. A holder that got the collection earlier would be left with the original. One that gets
 * it later, as from {@code @OnStart}, has the wrapper and needs no care.
 */
final class HolderCheck {
    private final ActorCode code;
    private final FieldTypes fieldTypes;
    private final List<Field> holders;

    HolderCheck(ActorCode code, FieldTypes fieldTypes) {
        this.code = code;
        this.fieldTypes = fieldTypes;
        holders = code.durable().fields().stream()
                .filter(each -> !each.isPersisted() && !each.type().isPrimitive())
                .filter(each -> !(each.type() instanceof ClassName name && JdkTypes.isValue(name)))
                .toList();
    }

    Sharing sharing(Field field) {
        if (!code.mutable().contains(field) || !JdkTypes.isCollection(field.type())) {
            return Sharing.NONE;
        }
        if (isHeldFromConstruction(field) && isSafeToRefill(field)) {
            return Sharing.FROM_CONSTRUCTOR;
        }
        return code.runs().anyMatch(each -> holder(each, field).isPresent()) || isDowncast(field)
                ? Sharing.UNTRACKED
                : Sharing.NONE;
    }

    /** The wrapper implements only the declared type. */
    private boolean isDowncast(Field field) {
        return code.anyMethod(field, FieldUses::isDowncastIn);
    }

    /** A static registry, or the comparator of another field, can hold a collection too. */
    private boolean isHeldFromConstruction(Field field) {
        var run = code.flow().construction();
        var comparing = code.mutable().stream()
                .map(Field::name)
                .filter(each -> run.assigned(each).stream().anyMatch(site -> site.mentions(field.name())));
        return holder(run, field).isPresent()
                || Stream.concat(Stream.of(Fields.OUTSIDE), comparing)
                        .anyMatch(each -> !Collections.disjoint(run.ever(each).kept(), run.assigned(field.name())));
    }

    /** If a handler replaces it, the initial collection may be a constant or an argument that must not change. */
    private boolean isSafeToRefill(Field field) {
        return !code.isReassigned(field)
                || code.flow().construction().assigned(field.name()).stream().allMatch(Site::isCreation);
    }

    Stream<RecoveryHazard> hazards() {
        return code.mutable().stream()
                .flatMap(field -> staleHolder(field)
                        .map(each -> new StaleHolder(field.name(), each.name(), true, field.origin()))
                        .or(() -> possibleHolder(field)
                                .map(each -> new StaleHolder(field.name(), each.name(), false, field.origin())))
                        .stream());
    }

    private Optional<Field> staleHolder(Field field) {
        var construction = code.flow().construction();
        var whole = holder(construction, field)
                .filter(each -> JdkTypes.isCollection(field.type())
                        ? !isSafeToRefill(field) || isLeftBehind(each, field)
                        : mayChange(field));
        return whole.or(() -> holders.stream()
                .filter(each -> code.isNested(field) && holdsElement(construction, each, field))
                .findFirst());
    }

    /** A holder that a handler leaves with the old collection would have the new one after recovery. */
    private boolean isLeftBehind(Field holder, Field field) {
        return code.flow().handlers().stream()
                .anyMatch(each -> !each.assigned(field.name()).isEmpty() && !holds(each, holder, field));
    }

    /** A record that contains a list is usually never modified, but an array or a custom class is. */
    private boolean mayChange(Field field) {
        return !(code.types().shape(field.type()) instanceof TypeShape.Product)
                || code.isNested(field)
                || code.isReassigned(field)
                || code.isModified(field);
    }

    private static boolean holdsElement(Fields run, Field holder, Field field) {
        var held = run.ever(holder.name()).all();
        return run.ever(field.name()).elements().stream()
                        .filter(each -> each.isCreation() || each.isPartsOf(field.name()))
                        .anyMatch(held::contains)
                && run.assigned(field.name()).stream().noneMatch(held::contains);
    }

    private Optional<Field> possibleHolder(Field field) {
        return holders.stream()
                .filter(each -> !field.isFinal() && code.isContainer(field.type()) && !each.fromConstructor())
                .filter(each -> !fieldTypes.hasSource(each)
                        && (fieldTypes.canHold(each, field) || fieldTypes.isFunctionOfElements(each, field)))
                .findFirst();
    }

    /** Returns whether a holder refers to the mutable object that the constructor gives a field. */
    boolean holdsFromConstruction(Field holder, Field field) {
        return code.mutable().contains(field) && holds(code.flow().construction(), holder, field);
    }

    private Optional<Field> holder(Fields run, Field field) {
        return holders.stream().filter(each -> holds(run, each, field)).findFirst();
    }

    /** Returns whether a holder gets an object that the same run assigns to the field. */
    private boolean holds(Fields run, Field holder, Field field) {
        var held = run.ever(holder.name()).all();
        var assigned = run.assigned(field.name());
        if (assigned.stream().anyMatch(each -> !each.isPartsOf(holder.name()) && held.contains(each))) {
            var classes =
                    run.assigned(holder.name()).stream().map(Site::className).toList();
            return fieldTypes.mayKeepObjects(holder, classes);
        }
        boolean hasAccess = assigned.stream().anyMatch(each -> each.isPartsOf(holder.name()))
                || (!assigned.isEmpty() && held.contains(Site.ACTOR));
        return hasAccess && fieldTypes.canHold(holder, field);
    }
}
