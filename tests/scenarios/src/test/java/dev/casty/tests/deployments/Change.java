package dev.casty.tests.deployments;

import dev.casty.tests.deployments.Program.Migration;
import dev.casty.tests.deployments.Type.Enumeration;
import dev.casty.tests.deployments.Type.Many;
import dev.casty.tests.deployments.Type.Part;
import dev.casty.tests.deployments.Type.Product;
import dev.casty.tests.deployments.Type.Scalar;
import dev.casty.tests.deployments.Type.Shape;
import dev.casty.tests.deployments.Type.Sum;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A change between two releases that the schema check accepts. */
enum Change {
    ADD_FIELD,
    ADD_SENSITIVE_FIELD,
    ADD_COLLECTION_FIELD,
    ADD_STATE_COMPONENT,
    ADD_MESSAGE_COMPONENT,
    ADD_REQUIRED_COMPONENT,
    ADD_EVENT_COMPONENT,
    ADD_SUBTYPE,
    ADD_CONSTANT,
    RENAME,
    WIDEN,
    DROP,
    MARK_SENSITIVE,
    UNMARK_SENSITIVE,
    MIGRATE,
    MIGRATE_WITH_REVERT;

    /** Whether the old release may refuse anything after this change. */
    boolean mayBeRefused() {
        return switch (this) {
            case ADD_FIELD, ADD_SENSITIVE_FIELD, ADD_COLLECTION_FIELD, RENAME, MIGRATE_WITH_REVERT -> false;
            default -> true;
        };
    }

    /** Edits a program, and returns the names by which a refusal may refer to the change; none if it doesn't apply. */
    List<String> applyTo(Program program, Program before) {
        program.endReuse();
        return switch (this) {
            case ADD_FIELD -> add(program.fields, new Part(program.newName("part"), program.type(0)));
            case ADD_SENSITIVE_FIELD -> {
                var part = program.part(program.oneIn(2) ? Scalar.TEXT : program.type(0));
                program.sensitive.add(part.name());
                yield add(program.fields, part);
            }
            case ADD_COLLECTION_FIELD -> {
                var shape = program.oneOf(List.of(Shape.LIST, Shape.SET, Shape.MAP));
                yield add(program.fields, program.part(new Many(shape, program.product(1))));
            }
            case ADD_STATE_COMPONENT -> extend(program, program.fields.stream().map(Part::type));
            case ADD_MESSAGE_COMPONENT -> extend(program, carried(program, each -> each != Carrier.EVENT));
            case ADD_EVENT_COMPONENT -> extend(program, carried(program, each -> each == Carrier.EVENT));
            case ADD_REQUIRED_COMPONENT ->
                one(program, carried(program, each -> each != Carrier.EVENT), message -> {
                    var part = new Part(program.newName("part"), program.type(2));
                    program.required.add(part.name());
                    return add(((Product) message).parts(), part);
                });
            case ADD_SUBTYPE ->
                one(program, program.declared(Sum.class).stream(), sum -> {
                    sum.subtypes().add(program.product(2));
                    return List.of(sum.subtypes().getLast().name());
                });
            case ADD_CONSTANT ->
                one(program, program.declared(Enumeration.class).stream(), choice -> {
                    choice.constants().add(program.newName("C"));
                    return List.of(choice.constants().getLast());
                });
            case RENAME -> one(program, renamable(program), name -> names(program.renamed.add(name), name));
            case WIDEN ->
                one(program, places(program, before, each -> each.type() == Scalar.INT), place -> {
                    place.parts.set(place.parts.indexOf(place.part), new Part(place.part.name(), Scalar.LONG));
                    return List.of(place.part.name());
                });
            case DROP ->
                one(program, droppable(program, before), place -> {
                    place.parts.remove(place.part);
                    program.dropped.put(place.part.name(), place.holder);
                    return List.of(place.part.name());
                });
            case MARK_SENSITIVE ->
                one(
                        program,
                        places(program, before, each -> !program.sensitive.contains(each.name())),
                        place -> names(program.sensitive.add(place.part.name()), place.part.name()));
            case UNMARK_SENSITIVE ->
                one(
                        program,
                        places(program, before, each -> before.sensitive.contains(each.name())),
                        place -> names(program.sensitive.remove(place.part.name()), place.part.name()));
            case MIGRATE, MIGRATE_WITH_REVERT -> migrate(program, before);
        };
    }

    private record Place(String holder, List<Part> parts, Part part) {}

    /** Returns the parts that both releases have, except ids and a migrated field. */
    private static Stream<Place> places(Program program, Program before, Predicate<Part> filter) {
        var places = new ArrayList<Place>();
        program.fields.forEach(each -> places.add(new Place(program.name, program.fields, each)));
        for (var holder : program.declared(Product.class)) {
            holder.parts().stream().skip(1).forEach(each -> places.add(new Place(holder.name(), holder.parts(), each)));
        }
        return places.stream()
                .filter(each -> filter.test(each.part) && !program.migrates(each.part.name()))
                .filter(each -> before.parts().anyMatch(old -> old.name().equals(each.part.name())));
    }

    /** The schema check doesn't let the elements of a set lose a component, because they might become equal. */
    private static Stream<Place> droppable(Program program, Program before) {
        var inSets = Stream.concat(before.parts(), program.parts())
                .map(Part::type)
                .filter(each -> each instanceof Many many && many.shape() == Shape.SET)
                .flatMap(Program::productsIn)
                .map(Product::name)
                .toList();
        return places(program, before, each -> each.type() instanceof Scalar)
                .filter(each -> !inSets.contains(each.holder));
    }

    private static Stream<String> renamable(Program program) {
        return Stream.of(
                        program.parts().map(Part::name).filter(each -> !program.migrates(each)),
                        program.declared(Product.class).stream().map(Product::name),
                        program.declared(Enumeration.class).stream().flatMap(each -> each.constants().stream()))
                .flatMap(each -> each);
    }

    private List<String> migrate(Program program, Program before) {
        var fields = places(program, before, each -> !program.renamed.contains(each.name()))
                .filter(each -> program.migration == null && each.holder.equals(program.name));
        return one(program, fields, place -> {
            program.migration = new Migration(place.part, this == MIGRATE_WITH_REVERT);
            return List.of("version");
        });
    }

    private static Stream<Type> carried(Program program, Predicate<Carrier> filter) {
        return program.carriers.keySet().stream().filter(filter).map(program.carriers::get);
    }

    private static List<String> extend(Program program, Stream<Type> roots) {
        return one(
                program,
                roots.flatMap(Program::productsIn),
                holder -> add(holder.parts(), program.part(program.type(1))));
    }

    private static List<String> add(List<Part> parts, Part part) {
        return names(parts.add(part), part.name());
    }

    private static List<String> names(boolean hasChanged, String name) {
        return hasChanged ? List.of(name) : List.of();
    }

    private static <T> List<String> one(Program program, Stream<T> candidates, Function<T, List<String>> edit) {
        return Optional.of(candidates.toList())
                .filter(all -> !all.isEmpty())
                .map(all -> edit.apply(program.oneOf(all)))
                .orElse(List.of());
    }
}
