package dev.casty.processor.read.type;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.type.JdkTypes;
import dev.casty.processor.model.type.KotlinType;
import dev.casty.processor.model.type.KotlinType.Argument;
import dev.casty.processor.model.type.KotlinType.Assignment;
import dev.casty.processor.model.type.KotlinType.DataClass;
import dev.casty.processor.model.type.KotlinType.Derived;
import dev.casty.processor.model.type.KotlinType.Refill;
import dev.casty.processor.model.type.KotlinType.Restore;
import dev.casty.processor.model.type.KotlinType.Setter;
import dev.casty.processor.model.type.KotlinType.Unsupported;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.KotlinClass;
import dev.casty.processor.read.element.StableNames;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.metadata.ClassMetadata.Constructor;
import dev.casty.processor.read.metadata.ClassMetadata.Parameter;
import dev.casty.processor.read.metadata.ClassMetadata.Property;
import dev.casty.processor.read.metadata.ClassMetadata.Trait;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.util.ElementFilter;

/**
 * Reads how a Kotlin data class is serialized. Every property with a field, declared or inherited, is either serialized
 * or recomputed by the constructor, or else makes the class unsupported. {@code @Transient} exempts it.
 */
final class DataClassReader {
    private static final String MOVE_OR_EXEMPT = "move it to the primary constructor, or annotate it with ";

    private final Compilation compilation;
    private final TypeReader types;
    private final TypeTableReader table;
    private final TypeElement owner;
    private final DeclaredType type;
    private final KotlinClass data;
    private final Constructor primary;

    private final List<KotlinType.Property> properties = new ArrayList<>();
    private final List<Derived> derived = new ArrayList<>();
    private final List<Unsupported> problems = new ArrayList<>();

    /** Reads {@code data} with the type arguments of {@code type}, for code in the package of {@code owner}. */
    DataClassReader(
            Compilation compilation,
            TypeReader types,
            TypeTableReader table,
            TypeElement owner,
            DeclaredType type,
            KotlinClass data) {
        this.compilation = compilation;
        this.types = types;
        this.table = table;
        this.owner = owner;
        this.type = type;
        this.data = data;
        this.primary = data.metadata().constructors().getFirst();
    }

    KotlinType read() {
        if (primary.isPrivate()) {
            return new Unsupported("", "has a private primary constructor", "make the constructor public or internal");
        }
        var seen = new HashSet<String>();
        for (var parameter : primary.parameters()) {
            seen.add(parameter.name());
            data.metadata().properties().stream()
                    .filter(each -> each.name().equals(parameter.name())
                            && !each.field().isEmpty())
                    .findFirst()
                    .ifPresentOrElse(
                            each -> readParameter(parameter, each),
                            () -> reject(parameter.name(), "has no backing field", "name an @EncodedBy codec"));
        }
        for (var each : TypeHierarchy.of(data.element()).classes()) {
            KotlinClass.of(each).ifPresentOrElse(holder -> readBody(holder, seen), () -> readJavaSuperclass(each));
        }
        return problems.isEmpty() ? new DataClass(properties, derived) : problems.getFirst();
    }

    private void readParameter(Parameter parameter, Property property) {
        if (rejectsValueClass(property)) {
            return;
        }
        // The getter of a property with a name in backticks has no Java name, but its component function has.
        var component = "component" + (primary.parameters().indexOf(parameter) + 1);
        reader(data, property)
                .or(() -> data.method(component, 0).filter(this::isUsable))
                .ifPresentOrElse(
                        member -> add(data, property, member, argument(parameter, member)),
                        () -> reject(
                                property.name(), "is not visible to generated code", "make it public or internal"));
    }

    /** The erasure of a type variable is that of its bound, whatever the type argument is. */
    private Restore argument(Parameter parameter, Element reader) {
        var declared = types.read(ExceptionParts.typeOf(reader), reader).name();
        return new Argument(TypeNames.erased(declared), parameter.hasDefault() && seesGeneratedClassFiles());
    }

    /** Default values are reached through a generated class file, which ECJ doesn't resolve in the same compilation. */
    private boolean seesGeneratedClassFiles() {
        return !compilation.elements().getClass().getName().startsWith("org.eclipse.");
    }

    /** A property that a subclass overrides can no longer be read, so its field doesn't count. */
    private void readBody(KotlinClass holder, Set<String> seen) {
        boolean isInherited = !holder.element().equals(data.element());
        for (var each : holder.stored()) {
            boolean isCovered = seen.contains(each.name()) && !(isInherited && each.is(Trait.PRIVATE));
            if (!isCovered) {
                readBodyProperty(holder, each, isInherited);
            }
        }
        holder.metadata().properties().forEach(each -> seen.add(each.name()));
    }

    private void readBodyProperty(KotlinClass holder, Property property, boolean isInherited) {
        boolean isPlain = !property.is(Trait.DELEGATED) && !property.is(Trait.CUSTOM_ACCESSOR);
        var reader = isPlain ? reader(holder, property) : Optional.<Element>empty();
        if (property.is(Trait.VAR)) {
            readVariable(holder, property, reader);
        } else if (reader.isPresent() && isMutableCollection(property)) {
            add(holder, property, reader.get(), new Refill());
        } else if (!property.is(Trait.CONSTANT)) {
            var place = holder.field(property).map(Element.class::cast).orElse(holder.element());
            var readable = reader.filter(_ -> !isValueClass(property));
            readable.ifPresent(types::recordUse);
            derived.add(new Derived(
                    property.name(),
                    readable.map(ExceptionParts::access).orElse(""),
                    readable.map(each -> table.add(table.typeSeenThrough(each, type), place))
                            .orElse(TypeName.VOID),
                    property.is(Trait.DELEGATED),
                    isInherited,
                    types.origin(place)));
        }
    }

    private void readVariable(KotlinClass holder, Property property, Optional<Element> reader) {
        if (rejectsValueClass(property)) {
            return;
        }
        var setter = holder.method(property.setter(), 1).filter(this::isUsable);
        if (reader.isPresent() && !(reader.get() instanceof ExecutableElement)) {
            add(holder, property, reader.get(), new Assignment());
        } else if (reader.isPresent() && setter.isPresent()) {
            types.recordUse(setter.get());
            add(holder, property, reader.get(), new Setter(property.setter()));
        } else if (property.is(Trait.DELEGATED)) {
            reject(property.name(), "is a delegated var", MOVE_OR_EXEMPT + "@delegate:Transient");
        } else if (property.is(Trait.CUSTOM_ACCESSOR)) {
            reject(property.name(), "is a var with a custom or private accessor", MOVE_OR_EXEMPT + "@Transient");
        } else {
            reject(
                    property.name(),
                    "is a var that is not visible to generated code",
                    "make it public or internal, or annotate it with @Transient");
        }
    }

    /** The stack trace and cause of an exception are not part of a data class that extends one. */
    private void readJavaSuperclass(TypeElement superclass) {
        if (!ExceptionReader.isUserDefined(ClassName.get(superclass).packageName())
                && TypeHierarchy.of(superclass).contains(KnownTypes.THROWABLE)) {
            return;
        }
        for (var field : ElementFilter.fieldsIn(superclass.getEnclosedElements())) {
            var modifiers = field.getModifiers();
            var name = field.getSimpleName().toString();
            if (modifiers.contains(Modifier.STATIC) || modifiers.contains(Modifier.TRANSIENT)) {
                continue;
            }
            if (modifiers.contains(Modifier.FINAL)) {
                derived.add(new Derived(name, "", TypeName.VOID, false, true, types.origin(data.element())));
            } else {
                reject(
                        name,
                        "is a mutable field of the Java class " + superclass.getSimpleName(),
                        "make the field transient, or name an @EncodedBy codec");
            }
        }
    }

    /** Prefers an exposed field, because the getter of an unset {@code lateinit var} throws. */
    private Optional<Element> reader(KotlinClass holder, Property property) {
        return holder.field(property)
                .filter(this::isUsable)
                .map(Element.class::cast)
                .or(() -> holder.method(property.getter(), 0).filter(this::isUsable));
    }

    private boolean isUsable(Element member) {
        return SourceVersion.isName(member.getSimpleName()) && compilation.isMemberVisible(member, owner);
    }

    private void add(KotlinClass holder, Property property, Element reader, Restore restore) {
        var field = holder.field(property);
        if (field.isEmpty() && KotlinClass.anyOfCasty(property.annotations())) {
            reject(property.name(), "is not a Java identifier, so kapt hides its annotations", "rename the property");
            return;
        }
        types.recordUse(reader);
        var resolved = table.typeSeenThrough(reader, type);
        var component = MarkReader.component(
                field.<Element>map(each -> each).orElse(reader),
                property.name(),
                field.map(each -> StableNames.of(each, property.name())).orElse(property.name()),
                resolved,
                table.add(resolved, field.map(Element.class::cast).orElse(holder.element())));
        properties.add(new KotlinType.Property(
                component,
                ExceptionParts.access(reader),
                restore,
                property.is(Trait.VAR) || restore instanceof Refill,
                property.type().acceptsNull() || property.is(Trait.LATEINIT)));
    }

    /** Returns whether a property is declared as a collection that can be modified in place. */
    private static boolean isMutableCollection(Property property) {
        var name = property.type().className();
        return !property.type().acceptsNull()
                && (name.matches("kotlin\\.collections\\.Mutable(Collection|List|Set|Map)")
                        || (name.startsWith("java.util.") && JdkTypes.isCollection(ClassName.bestGuess(name))));
    }

    private boolean isValueClass(Property property) {
        return KotlinClass.isValueClass(compilation, property.type());
    }

    private boolean rejectsValueClass(Property property) {
        boolean isValueClass = isValueClass(property);
        if (isValueClass) {
            reject(
                    property.name(),
                    "has the value class " + property.type().className() + " as its type, which hides it from Java",
                    "use a type that is not a value class, or name an @EncodedBy codec for "
                            + data.element().getSimpleName());
        }
        return isValueClass;
    }

    private void reject(String property, String reason, String help) {
        problems.add(new Unsupported(property, reason, help));
    }
}
