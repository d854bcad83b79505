package dev.casty.processor.read.type;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeVariableName;
import com.palantir.javapoet.WildcardTypeName;
import dev.casty.processor.model.declaration.AmbiguousName;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.GeneratedNames;
import dev.casty.processor.read.element.GeneratedNames.Ambiguous;
import dev.casty.processor.read.element.GeneratedNames.Resolved;
import dev.casty.processor.read.element.GeneratedNames.Unknown;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import javax.lang.model.element.Element;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.IntersectionType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.TypeVariable;
import javax.lang.model.type.WildcardType;

/**
 * Converts the compiler's types in one actor or union to JavaPoet type names. It records any unresolved names,
 * ambiguous names and deprecated declarations that it encounters.
 */
public final class TypeReader {
    private final Compilation compilation;
    private final TypeElement owner;
    private final Map<String, AmbiguousName> ambiguous = new LinkedHashMap<>();
    private final Set<String> warnings = new TreeSet<>();
    private final Set<String> unqualifiable = new TreeSet<>();
    private boolean resolved = true;

    public TypeReader(Compilation compilation, TypeElement owner) {
        this.compilation = compilation;
        this.owner = owner;
    }

    /** Reads a type for use outside its declaration, replacing type variables with their bounds or wildcards. */
    public TypeUse read(TypeMirror type, Element where) {
        return new Reading(where, false).read(type);
    }

    /** Reads a type with its type variables, for use in a declaration that also declares them. */
    public TypeUse readWithVariables(TypeMirror type, Element where) {
        return new Reading(where, true).read(type);
    }

    /** Reads a type variable with its bounds. */
    public TypeVariableName readVariable(TypeVariable variable, Element where) {
        var bounds = bounds(variable).stream()
                .map(each -> readWithVariables(each, where).name())
                .toArray(TypeName[]::new);
        return TypeVariableName.get(variable.asElement().getSimpleName().toString(), bounds);
    }

    private static List<? extends TypeMirror> bounds(TypeVariable variable) {
        return variable.getUpperBound() instanceof IntersectionType several
                ? several.getBounds()
                : List.of(variable.getUpperBound());
    }

    /** Returns the effective visibility of a class, which counts as private if generated code can't access it. */
    public Visibility visibility(TypeElement type) {
        return compilation.visibility(type, owner);
    }

    /** Reads the declaration of the actor or union, or of a class that is nested in it. */
    public Declaration declaration(TypeElement type) {
        return Declarations.read(type, visibility(type), origin(type));
    }

    /** Records that the code has an error that the compiler will report. */
    public void markUnresolved() {
        resolved = false;
    }

    public void markUnresolvedUnless(boolean isResolved) {
        resolved &= isResolved;
    }

    /** Records that generated code uses a declaration, which may be deprecated or in the unnamed package. */
    public void recordUse(Element element) {
        compilation.recordInput(element);
        if (element instanceof TypeElement type && compilation.isOutdated(type)) {
            markUnresolved();
        }
        if (element instanceof TypeElement type
                && ClassName.get(type).packageName().isEmpty()) {
            unqualifiable.add(ClassName.get(type).topLevelClassName().simpleName());
        }
        if (compilation.elements().isDeprecated(element)) {
            warnings.add(isForRemoval(element) ? "removal" : "deprecation");
        }
    }

    private static boolean isForRemoval(Element element) {
        return Annotations.find(element, ClassName.get(Deprecated.class))
                .filter(each -> Annotations.isSet(each, "forRemoval"))
                .isPresent();
    }

    public boolean isResolved() {
        return resolved;
    }

    public List<AmbiguousName> ambiguousNames() {
        return List.copyOf(ambiguous.values());
    }

    /** Returns the top-level classes of the unnamed package that were used. */
    public Set<String> unqualifiable() {
        return unqualifiable;
    }

    public Set<String> warnings() {
        return warnings;
    }

    /** One traversal of one type. */
    private final class Reading {
        private final Element where;
        private final boolean keepVariables;
        private final Set<Element> closing = new HashSet<>();
        private boolean known = true;
        private Visibility visibility = Visibility.PUBLIC;

        Reading(Element where, boolean keepVariables) {
            this.where = where;
            this.keepVariables = keepVariables;
        }

        TypeUse read(TypeMirror type) {
            var name = name(type);
            resolved &= known;
            return new TypeUse(name, known, visibility);
        }

        private TypeName name(TypeMirror type) {
            return switch (type.getKind()) {
                case DECLARED -> declared((DeclaredType) type);
                case ERROR -> error((DeclaredType) type);
                case ARRAY -> ArrayTypeName.of(name(((ArrayType) type).getComponentType()));
                case TYPEVAR -> variable((TypeVariable) type);
                case WILDCARD -> wildcard((WildcardType) type);
                case INTERSECTION -> name(((IntersectionType) type).getBounds().get(0));
                // A new mirror has no type annotations for JavaPoet to copy.
                case BOOLEAN, BYTE, CHAR, DOUBLE, FLOAT, INT, LONG, SHORT ->
                    TypeName.get(compilation.types().getPrimitiveType(type.getKind()));
                case VOID -> TypeName.VOID;
                default -> unknown(type.toString());
            };
        }

        private TypeName declared(DeclaredType type) {
            var element = (TypeElement) type.asElement();
            recordUse(element);
            visibility = visibility.narrower(visibility(element));
            var outer = enclosingType(type, element);
            if (outer instanceof ParameterizedTypeName generic) {
                return generic.nestedClass(element.getSimpleName().toString(), arguments(type));
            }
            var raw = ClassName.get(element);
            if (element.getTypeParameters().isEmpty()) {
                return raw;
            }
            return ParameterizedTypeName.get(raw, arguments(type).toArray(TypeName[]::new));
        }

        /** Returns the enclosing type of an inner class, with its type arguments, or else {@code Object}. */
        private TypeName enclosingType(DeclaredType type, TypeElement element) {
            return element.getModifiers().contains(Modifier.STATIC)
                            || type.getEnclosingType().getKind() != TypeKind.DECLARED
                    ? ClassName.OBJECT
                    : name(type.getEnclosingType());
        }

        /** Uses wildcards for a raw type, so that generated code doesn't cause a warning. */
        private List<TypeName> arguments(DeclaredType type) {
            var parameters = ((TypeElement) type.asElement()).getTypeParameters();
            var arguments = new ArrayList<TypeName>();
            for (int i = 0; i < parameters.size(); i++) {
                arguments.add(
                        i < type.getTypeArguments().size()
                                ? argument(type.getTypeArguments().get(i))
                                : WildcardTypeName.subtypeOf(Object.class));
            }
            return arguments;
        }

        private TypeName argument(TypeMirror type) {
            return type.getKind() == TypeKind.TYPEVAR && !keepVariables
                    ? WildcardTypeName.subtypeOf(Object.class)
                    : name(type);
        }

        private TypeName variable(TypeVariable type) {
            if (keepVariables) {
                return TypeVariableName.get(type.asElement().getSimpleName().toString());
            }
            // Bounds may refer to their variables: T extends List<T[]>.
            var closed = closing.add(type.asElement()) ? name(type.getUpperBound()) : ClassName.OBJECT;
            closing.remove(type.asElement());
            return closed;
        }

        private TypeName wildcard(WildcardType type) {
            if (type.getSuperBound() != null) {
                return WildcardTypeName.supertypeOf(name(type.getSuperBound()));
            }
            return WildcardTypeName.subtypeOf(
                    type.getExtendsBound() == null ? ClassName.OBJECT : name(type.getExtendsBound()));
        }

        /**
         * Reads an unresolved name, or a class with an unresolved argument, which ECJ marks as erroneous as a whole.
         */
        private TypeName error(DeclaredType type) {
            var element = (TypeElement) type.asElement();
            var qualifiedName = Compilation.qualifiedName(element);
            var known = compilation.classOf(type);
            if (known.isPresent()) {
                recordUse(known.get());
                visibility = visibility.narrower(visibility(known.get()));
                var arguments =
                        type.getTypeArguments().stream().map(this::argument).toArray(TypeName[]::new);
                return ParameterizedTypeName.get(ClassName.get(known.get()), arguments);
            }
            return switch (compilation.names().resolve(qualifiedName, packageOf(where), where)) {
                case Resolved(var entry) -> {
                    // A name is all that is needed of a ref or a context, but not of a record.
                    markUnresolvedUnless(entry.role() != GeneratedNames.Role.OPERATIONS);
                    boolean isVisible = entry.visibility() == Visibility.PUBLIC
                            || entry.name().packageName().equals(packageOf(owner));
                    visibility = visibility.narrower(isVisible ? entry.visibility() : Visibility.PRIVATE);
                    yield entry.name();
                }
                case Ambiguous(var candidates) -> {
                    ambiguous.putIfAbsent(qualifiedName, new AmbiguousName(qualifiedName, candidates, origin(where)));
                    yield unknown(qualifiedName);
                }
                case Unknown() -> unknown(qualifiedName);
            };
        }

        private TypeName unknown(String name) {
            known = false;
            return ClassName.get("", name);
        }
    }

    private String packageOf(Element element) {
        return compilation.elements().getPackageOf(element).getQualifiedName().toString();
    }

    /** Returns the position for a diagnostic about an element, which is the actor if it comes from a class file. */
    public Origin origin(Element element) {
        return Origin.of(compilation.isSource(element) ? element : owner);
    }
}
