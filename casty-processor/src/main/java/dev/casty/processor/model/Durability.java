package dev.casty.processor.model;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.declaration.Constructor;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.Method;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.Visibility;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Describes whether an actor is {@code @Durable} and, if so, which state it persists. */
public sealed interface Durability {
    /** The actor is not durable, so its state lives only as long as the instance. */
    record Transient() implements Durability {}

    /**
     * The actor's state is persisted.
     *
     * @param stableName the name under which the actor class is stored
     * @param fields all instance fields of the class and its superclasses
     * @param saves the {@code @SaveState} methods; a valid actor has at most one
     * @param loads the {@code @LoadState} methods; a valid actor has as many as {@code saves}
     * @param behaviors the state of each nested behavior, in source order
     * @param version the version of the stored state
     * @param migrations the {@code @Migrate} methods, oldest first
     * @param isQueryable whether the whole state is {@code @Queryable}
     * @param restoredLast the fields whose collections call code that may read other fields
     * @param hazards what recovery can't restore faithfully
     * @param origin the annotation
     */
    record Durable(
            String stableName,
            List<Exclude> excludes,
            List<Field> fields,
            List<Method> saves,
            List<Method> loads,
            List<BehaviorState> behaviors,
            int version,
            List<Migration> migrations,
            List<Migration> reverts,
            boolean isQueryable,
            Set<String> restoredLast,
            List<RecoveryHazard> hazards,
            Origin origin)
            implements Durability {
        public Durable {
            excludes = List.copyOf(excludes);
            fields = List.copyOf(fields);
            saves = List.copyOf(saves);
            loads = List.copyOf(loads);
            behaviors = List.copyOf(behaviors);
            migrations = List.copyOf(migrations);
            restoredLast = Set.copyOf(restoredLast);
            hazards = List.copyOf(hazards);
        }

        /** Returns a copy with the results of analyzing the actor's code. */
        public Durable with(Function<Field, Sharing> sharing, Set<String> last, List<RecoveryHazard> found) {
            var analyzed =
                    fields.stream().map(each -> each.with(sharing.apply(each))).toList();
            return new Durable(
                    stableName,
                    excludes,
                    analyzed,
                    saves,
                    loads,
                    behaviors,
                    version,
                    migrations,
                    reverts,
                    isQueryable,
                    last,
                    found,
                    origin);
        }

        /** Returns the migration that reads a version. */
        public Optional<Migration> migration(int from) {
            return migrations.stream().filter(each -> each.from() == from).findFirst();
        }

        /** Returns whether {@code @SaveState} and {@code @LoadState} methods define the state instead of the fields. */
        public boolean isCustom() {
            return !saves.isEmpty() || !loads.isEmpty();
        }

        /** Returns the fields that are part of the state. */
        public List<Field> persisted() {
            return isCustom()
                    ? List.of()
                    : fields.stream().filter(Field::isPersisted).toList();
        }

        public List<String> fieldNames() {
            return fields.stream().map(Field::name).toList();
        }

        /** Returns the fields of all behaviors that recovery restores. */
        public Stream<Field> behaviorFields() {
            return behaviors.stream().flatMap(each -> each.restoredFields().stream());
        }

        /** Returns the persisted fields in the order in which generated code numbers and restores them. */
        public List<Field> inRecoveryOrder() {
            return persisted().stream()
                    .sorted(Comparator.comparing(each -> restoredLast.contains(each.name())))
                    .toList();
        }
    }

    /**
     * The information needed to restore a behavior. The behavior stack is part of the persisted state.
     *
     * @param stableName the name under which the behavior is stored
     * @param supertypes the number of its supertypes, which is larger than that of any behavior that it extends
     * @param constructors all constructors, including private ones
     * @param fields the instance fields, declared ones before inherited ones
     */
    record BehaviorState(
            Declaration declaration,
            String stableName,
            int supertypes,
            List<Constructor> constructors,
            List<Field> fields) {
        public BehaviorState {
            constructors = List.copyOf(constructors);
            fields = List.copyOf(fields);
        }

        /**
         * Returns the constructor that recovery calls. Among those whose parameters all have a matching field, it is
         * the one that loses the fewest fields, and then the one with the fewest parameters.
         */
        public Optional<Constructor> recoveryConstructor() {
            return callable().stream()
                    .filter(each -> each.parameters().stream()
                            .allMatch(parameter -> field(parameter).isPresent()))
                    .min(Comparator.<Constructor>comparingInt(
                                    each -> lostFields(each).size())
                            .thenComparingInt(each -> each.parameters().size()));
        }

        /** Returns the constructors that are not private. */
        public List<Constructor> callable() {
            return constructors.stream()
                    .filter(each -> each.visibility() != Visibility.PRIVATE)
                    .toList();
        }

        /** Returns the field with the same name and type as a parameter. */
        public Optional<Field> field(Parameter parameter) {
            return fields.stream()
                    .filter(each ->
                            each.name().equals(parameter.name()) && each.type().equals(parameter.type()))
                    .findFirst();
        }

        /** Returns the fields that are persisted as arguments for {@link #recoveryConstructor}. */
        public List<Field> restoredFields() {
            return recoveryConstructor().map(this::parameterFields).orElse(List.of());
        }

        /** Returns the non-transient fields that {@link #recoveryConstructor} doesn't restore. */
        public List<Field> lostFields() {
            return recoveryConstructor().map(this::lostFields).orElse(List.of());
        }

        private List<Field> lostFields(Constructor constructor) {
            var restored = parameterFields(constructor);
            return fields.stream()
                    .filter(each -> !each.isTransient() && !restored.contains(each))
                    .toList();
        }

        private List<Field> parameterFields(Constructor constructor) {
            return constructor.parameters().stream()
                    .flatMap(each -> field(each).stream())
                    .toList();
        }
    }

    /** One name in the annotation's {@code exclude} element. */
    record Exclude(String name, Origin origin) {}

    /**
     * A field of a durable actor or behavior.
     *
     * @param stableName the name under which the field is stored
     * @param accessible whether code in the actor's package can access it
     * @param isHidden whether a subclass has a field of the same name
     * @param isExcluded whether {@code @Durable} excludes it
     * @param fromConstructor whether it is final and matches the name and type of a parameter of a non-private
     *     constructor (of every such constructor, if it is a collection). Such a field is not persisted
     * @param isDeclaredState whether the user declared it to be state although it has the type of a provided value
     * @param rejectsNull whether it is a Kotlin property whose type is not nullable
     * @param origin the field, or the actor if the field is inherited from a class file
     */
    record Field(
            String name,
            String stableName,
            TypeName type,
            Visibility visibility,
            boolean accessible,
            boolean isHidden,
            boolean isFinal,
            boolean isTransient,
            boolean isExcluded,
            boolean fromConstructor,
            boolean isDeclaredState,
            boolean isQueryable,
            boolean isSensitive,
            boolean isRequired,
            boolean rejectsNull,
            Sharing sharing,
            Origin origin) {
        /** Returns whether the field is persisted, assuming that the actor has no {@code @SaveState} method. */
        public boolean isPersisted() {
            return !isTransient && !isExcluded && !fromConstructor;
        }

        private Field with(Sharing found) {
            return new Field(
                    name,
                    stableName,
                    type,
                    visibility,
                    accessible,
                    isHidden,
                    isFinal,
                    isTransient,
                    isExcluded,
                    fromConstructor,
                    isDeclaredState,
                    isQueryable,
                    isSensitive,
                    isRequired,
                    rejectsNull,
                    found,
                    origin);
        }
    }

    /** Whether an object that is not persisted, such as a helper, refers to the collection in a persisted field. */
    enum Sharing {
        NONE,
        /**
         * It may have the collection itself instead of the wrapper that tracks edits, or a cast needs the collection.
         */
        UNTRACKED,
        /** It gets the collection from the constructor, so recovery must also refill that collection in place. */
        FROM_CONSTRUCTOR,

        /** Code that can't be read may do the same, or may assign a constant that recovery must leave alone. */
        POSSIBLE
    }
}
