package dev.casty.processor.read.type;

import static java.util.Objects.requireNonNull;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.WildcardTypeName;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.model.type.JdkTypes;
import dev.casty.processor.model.type.KotlinType;
import dev.casty.processor.model.type.KotlinType.DataClass;
import dev.casty.processor.model.type.TypeShape;
import dev.casty.processor.model.type.TypeShape.Alternative;
import dev.casty.processor.model.type.TypeShape.Component;
import dev.casty.processor.model.type.TypeShape.Constant;
import dev.casty.processor.model.type.TypeShape.Custom;
import dev.casty.processor.model.type.TypeTable;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.KotlinClass;
import dev.casty.processor.read.element.Operations;
import dev.casty.processor.read.element.Sagas;
import dev.casty.processor.read.element.SealedTypes;
import dev.casty.processor.read.element.StableNames;
import dev.casty.processor.read.element.TypeHierarchy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.WildcardType;

/** Builds an actor's {@link TypeTable} by reading the structure of the added types and of all types they contain. */
public final class TypeTableReader {
    /**
     * Stops the expansion of a type whose arguments grow without bound, as with {@code Tree<List<T>>} in
     * {@code Tree<T>}.
     */
    private static final int MAX_NAMES = 40;

    /** The stable name of the only message that a {@code ReplyTo} accepts. */
    private static final String REPLY = "reply";

    private final Compilation compilation;
    private final TypeReader types;
    private final TypeElement owner;
    private final CodecReader codecs;
    private final MarkReader marks;
    private final Map<TypeName, TypeShape> shapes = new HashMap<>();
    private final Map<TypeName, KotlinType> kotlinTypes = new HashMap<>();
    private final Set<TypeElement> kotlinClasses = new LinkedHashSet<>();
    private final SortedSet<String> sensitive = new TreeSet<>();

    /** The parameters that stand for components, with the names of those. */
    private final Map<Element, String> arguments = new HashMap<>();

    private final Deque<Pending> pending = new ArrayDeque<>();

    private record Pending(TypeMirror type, TypeUse use, Element where) {}

    /** Accessibility is checked from the package of {@code owner}. */
    public TypeTableReader(Compilation compilation, TypeReader types, TypeElement owner) {
        this.compilation = compilation;
        this.types = types;
        this.owner = owner;
        this.codecs = new CodecReader(compilation, types, owner);
        marks = new MarkReader(owner);
    }

    /** Reads the marks of an actor or behavior, whose fields are stored. */
    public void addMarksOf(TypeElement holder) {
        marks.add(holder, new TypeShape.Opaque());
    }

    /** Queues a type for reading, and returns its name. */
    public TypeName add(TypeMirror type, Element where) {
        var use = types.read(type, around(where));
        pending.add(new Pending(type, use, where));
        return use.name();
    }

    /** Adds the record of an operation, which the compiler may not know yet, with a component for each parameter. */
    public void addOperation(ClassName record, ExecutableElement method, List<? extends VariableElement> parameters) {
        var components = parameters.stream()
                .map(each -> argument(each.getSimpleName().toString(), each.asType(), each))
                .toList();
        var custom = codecs.of(record, Optional.empty(), method);
        shapes.put(record, custom.isPresent() ? custom.get() : new TypeShape.Product(components));
        marks.addDropped(record, method);
    }

    private Component argument(String name, TypeMirror type, VariableElement parameter) {
        arguments.put(parameter, name);
        return new Component(
                name,
                StableNames.of(parameter, name),
                add(type, parameter),
                MarkReader.isSensitive(parameter),
                MarkReader.isRequired(parameter));
    }

    /** ECJ can't return the package of a record component. */
    private static Element around(Element where) {
        return where.getKind() == ElementKind.RECORD_COMPONENT
                ? requireNonNull(where.getEnclosingElement(), "the record of a component")
                : where;
    }

    /** Returns whether a custom codec applies to a class at this place. */
    boolean hasCodec(TypeElement type, Element where) {
        return codecs.of(ClassName.get(type), Optional.of(type), where).isPresent();
    }

    /** Reads the queued types and returns the table. */
    public TypeTable read() {
        addMarksOf(owner);
        while (!pending.isEmpty()) {
            var next = pending.remove();
            noteSensitive(next);
            var name = next.use().name();
            if (names(name) > MAX_NAMES) {
                continue;
            }
            var custom = codecs.of(name, compilation.classOf(next.type()), next.where());
            if (custom.isPresent()) {
                shapes.merge(name, custom.get(), TypeTableReader::mergeCodecs);
            } else if (!shapes.containsKey(name)) {
                shapes.put(name, shape(next));
            }
            var shape = requireNonNull(shapes.get(name), "shape");
            compilation.classOf(next.type()).ifPresent(each -> marks.add(each, shape));
        }
        return new TypeTable(shapes, sensitive, kotlinTypes, marks.marks());
    }

    /** Values are redacted by stable name. The components of a sensitive record are added under their own names. */
    private void noteSensitive(Pending next) {
        var where = next.where();
        boolean isNamed = where.getKind() == ElementKind.FIELD
                || where.getKind() == ElementKind.RECORD_COMPONENT
                || arguments.containsKey(where);
        if (!isNamed) {
            return;
        }
        boolean isOfSensitiveType = compilation.isClass(
                next.type(), each -> each.getKind() != ElementKind.RECORD && MarkReader.isSensitiveClass(each));
        if (isOfSensitiveType || Annotations.has(where, KnownTypes.SENSITIVE)) {
            var argument = arguments.get(where);
            sensitive.add(argument == null ? Sagas.storedName(owner, where) : StableNames.of(where, argument));
        }
    }

    /** Counts the type names in a type, including its arguments. */
    private static int names(TypeName type) {
        return switch (type) {
            case ParameterizedTypeName generic ->
                1
                        + generic.typeArguments().stream()
                                .mapToInt(TypeTableReader::names)
                                .sum();
            case ArrayTypeName array -> 1 + names(array.componentType());
            case WildcardTypeName wildcard -> names(wildcard.upperBounds().get(0));
            default -> 1;
        };
    }

    /** An actor serializes each type in only one way, so a codec applies to all uses of the type, and two conflict. */
    private static TypeShape mergeCodecs(TypeShape before, TypeShape custom) {
        return before instanceof Custom(var codec, var stableName, var _) && !before.equals(custom)
                ? new Custom(
                        codec,
                        stableName,
                        "elsewhere " + TypeNames.of(((Custom) custom).codec()) + " is named for the same type")
                : custom;
    }

    private TypeShape shape(Pending next) {
        if (!next.use().resolved()) {
            return new TypeShape.Unknown();
        }
        if (next.type().getKind().isPrimitive()) {
            return new TypeShape.Primitive();
        }
        if (next.type().getKind() == TypeKind.ARRAY) {
            return new TypeShape.Array(add(((ArrayType) next.type()).getComponentType(), next.where()));
        }
        if (next.type() instanceof WildcardType wildcard && wildcard.getExtendsBound() != null) {
            add(wildcard.getExtendsBound(), next.where());
        }
        var type = compilation.classOf(next.type());
        if (type.isPresent()) {
            return shape((DeclaredType) next.type(), type.get(), next.where());
        }
        // A resolved type without a class can only be one that is yet to be generated.
        return next.type().getKind() == TypeKind.ERROR ? generated(next.use().name()) : new TypeShape.Opaque();
    }

    /** A context belongs to one activation, so it is treated like any other unserializable class. */
    private TypeShape generated(TypeName type) {
        return type instanceof ClassName name && !compilation.names().isRef(name)
                ? new TypeShape.Plain(name, List.of())
                : new TypeShape.Reference();
    }

    private TypeShape shape(DeclaredType type, TypeElement element, Element where) {
        var reference = reference(type, element, where);
        if (reference.isPresent()) {
            return reference.get();
        }
        if (!compilation.isTypeVisible(element, owner)) {
            return new TypeShape.Hidden(Declarations.effectiveVisibility(element) == Visibility.PRIVATE);
        }
        if (KotlinClass.isKotlin(element)) {
            TypeHierarchy.of(element).classes().forEach(kotlinClasses::add);
        }
        var kotlin = KotlinClass.of(element).flatMap(each -> kotlinShape(type, each, where));
        if (kotlin.isPresent()) {
            return kotlin.get();
        }
        if (element.getKind() == ElementKind.ENUM) {
            return new TypeShape.Enumeration(constants(element));
        }
        if (element.getKind() == ElementKind.RECORD) {
            return new TypeShape.Product(components(type, element));
        }
        if (isSum(element)) {
            return new TypeShape.Sum(alternatives(type, element), SealedTypes.isAbstract(element));
        }
        var typeArguments = new ArrayList<TypeName>();
        type.getTypeArguments().forEach(each -> typeArguments.add(add(each, where)));
        return new TypeShape.Plain(ClassName.get(element), typeArguments);
    }

    /** Returns empty for a class that has the shape of its Java view. */
    private Optional<TypeShape> kotlinShape(DeclaredType type, KotlinClass kotlin, Element where) {
        var name = types.read(type, around(where)).name();
        KotlinTypeReader.problem(kotlin).ifPresent(flaw -> kotlinTypes.put(name, flaw));
        return switch (kotlin.metadata().kind()) {
            case OBJECT -> Optional.of(new TypeShape.Singleton());
            case ENUM -> Optional.of(new TypeShape.Enumeration(KotlinTypeReader.constants(kotlin)));
            case DATA_CLASS -> {
                var read = new DataClassReader(compilation, types, this, owner, type, kotlin).read();
                kotlinTypes.put(name, read);
                yield read instanceof DataClass data ? Optional.of(product(kotlin, data)) : Optional.empty();
            }
            default -> Optional.empty();
        };
    }

    private TypeShape product(KotlinClass kotlin, DataClass data) {
        var components =
                data.properties().stream().map(KotlinType.Property::component).toList();
        if (MarkReader.isSensitiveClass(kotlin.element())) {
            components.forEach(each -> sensitive.add(each.stableName()));
        }
        return new TypeShape.Product(components);
    }

    /** Returns the Kotlin classes among the types that were read, with their supertypes. */
    public Set<TypeElement> kotlinClasses() {
        return kotlinClasses;
    }

    /** {@code EnumSet} and {@code ZoneId} are sealed too, but their subclasses are JDK internals. */
    private static boolean isSum(TypeElement element) {
        return TypeHierarchy.isSealed(element) && !JdkTypes.hasCodec(ClassName.get(element));
    }

    private Optional<TypeShape> reference(DeclaredType type, TypeElement element, Element where) {
        var name = ClassName.get(element);
        if (name.equals(KnownTypes.ACTOR_REF) || name.equals(KnownTypes.UNION_REF)) {
            return Optional.of(new TypeShape.AnyReference(name.equals(KnownTypes.UNION_REF)));
        }
        if (name.equals(KnownTypes.RECIPIENT) || name.equals(KnownTypes.REPLY_TO)) {
            var messages = type.getTypeArguments().isEmpty()
                    ? List.of(new Alternative(ClassName.OBJECT, REPLY))
                    : acceptedMessages(type.getTypeArguments().get(0), name.equals(KnownTypes.REPLY_TO), where);
            return Optional.of(new TypeShape.TypedRecipient(name.equals(KnownTypes.REPLY_TO), messages));
        }
        var hierarchy = TypeHierarchy.of(element);
        var isGenerated = (hierarchy.contains(KnownTypes.GENERATED_REF) && !name.equals(KnownTypes.GENERATED_REF))
                || (hierarchy.contains(KnownTypes.GENERATED_UNION) && !name.equals(KnownTypes.GENERATED_UNION));
        return isGenerated ? Optional.of(new TypeShape.Reference()) : Optional.empty();
    }

    /** Returns the messages that a recipient of this type accepts, expanding sealed types recursively. */
    private List<Alternative> acceptedMessages(TypeMirror argument, boolean isReplyTo, Element where) {
        var type = argument instanceof WildcardType wildcard && wildcard.getExtendsBound() != null
                ? wildcard.getExtendsBound()
                : argument;
        var element = compilation.classOf(type);
        if (isReplyTo || element.isEmpty()) {
            return List.of(new Alternative(add(type, where), REPLY));
        }
        var messages = new ArrayList<Alternative>();
        addLeaves((DeclaredType) type, element.get(), where, messages);
        return List.copyOf(messages);
    }

    private void addLeaves(DeclaredType type, TypeElement element, Element where, List<Alternative> messages) {
        if (!isSum(element) || !SealedTypes.isAbstract(element)) {
            var stableName = StableNames.ofClass(element);
            messages.add(new Alternative(add(type, where), stableName));
        }
        if (isSum(element)) {
            for (var each : PermittedSubtypes.of(compilation.types(), type, element)) {
                compilation.classOf(each).ifPresent(leaf -> addLeaves((DeclaredType) each, leaf, element, messages));
            }
        }
    }

    public static List<Constant> constants(TypeElement type) {
        return type.getEnclosedElements().stream()
                .filter(each -> each.getKind() == ElementKind.ENUM_CONSTANT)
                .map(each -> new Constant(each.getSimpleName().toString(), StableNames.of(each)))
                .toList();
    }

    private List<Component> components(DeclaredType type, TypeElement element) {
        var components = new ArrayList<Component>();
        for (var each : element.getRecordComponents()) {
            var resolved = componentType(type, each);
            var parameter = Operations.parameterOf(compilation.elements(), element, components.size());
            if (parameter.isPresent()) {
                components.add(argument(each.getSimpleName().toString(), resolved, parameter.get()));
                continue;
            }
            var use = add(resolved, each);
            components.add(
                    MarkReader.component(each, each.getSimpleName().toString(), StableNames.of(each), resolved, use));
            if (MarkReader.isSensitiveClass(element)) {
                sensitive.add(StableNames.of(each));
            }
        }
        return components;
    }

    /**
     * Uses the accessor, because {@code asMemberOf} doesn't accept a record component. For {@code Box<? extends Shape>}
     * the result is {@code Shape}.
     */
    private TypeMirror componentType(DeclaredType type, RecordComponentElement component) {
        if (type.getTypeArguments().isEmpty() || type.getKind() == TypeKind.ERROR || component.getAccessor() == null) {
            return component.asType();
        }
        return typeSeenThrough(component.getAccessor(), type);
    }

    /** Returns the type of a field, or the return type of an accessor, as a member of {@code type}. */
    TypeMirror typeSeenThrough(Element member, DeclaredType type) {
        var seen = compilation.types().asMemberOf(type, member);
        var returned = member instanceof ExecutableElement ? ((ExecutableType) seen).getReturnType() : seen;
        return returned instanceof WildcardType wildcard && wildcard.getExtendsBound() != null
                ? wildcard.getExtendsBound()
                : returned;
    }

    private List<Alternative> alternatives(DeclaredType type, TypeElement element) {
        var permitted = PermittedSubtypes.of(compilation.types(), type, element);
        var classes = permitted.stream()
                .flatMap(each -> compilation.classOf(each).stream())
                .toList();
        return permitted.stream()
                .map(each -> new Alternative(
                        add(each, element),
                        compilation
                                .classOf(each)
                                .map(found -> StableNames.among(classes, found))
                                .orElse("")))
                .toList();
    }
}
