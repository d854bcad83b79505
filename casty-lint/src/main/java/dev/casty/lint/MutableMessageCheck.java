package dev.casty.lint;

import com.sun.source.util.TreePath;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.Handler;
import dev.casty.lint.source.Mutations;
import dev.casty.lint.source.Names;
import dev.casty.lint.source.Operation;
import dev.casty.lint.source.Records;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;

/** Warns about a handler whose message or arguments can be modified after the message is sent. */
record MutableMessageCheck(Elements elements) implements Check {
    private static final String CODE = "CASTY-0602";

    private static final String PASS_A_COPY =
            "declare it as a List, Set or Map, and pass a copy such as List.copyOf(...)";

    private static final Set<String> MUTABLE_VALUES = Set.of(
            "java.lang.StringBuilder",
            "java.lang.StringBuffer",
            "java.util.BitSet",
            "java.util.Calendar",
            "java.util.Date",
            "java.util.concurrent.atomic.AtomicBoolean",
            "java.util.concurrent.atomic.AtomicInteger",
            "java.util.concurrent.atomic.AtomicLong",
            "java.util.concurrent.atomic.AtomicReference");

    /** Name prefixes of the classes whose fields are not examined. Their type arguments still are. */
    private static final List<String> OPAQUE =
            List.of("java.", "dev.casty.", "com.google.common.collect.Immutable", "com.google.protobuf.");

    /** The part of a message that can change, and how to fix it. */
    private record Finding(String part, String help) {}

    @Override
    public void check(ClassIndex index, TreePath actor, Warnings warnings) {
        index.element(actor).map(elements::getPackageOf).ifPresent(actorPackage -> {
            for (var handler : Handler.in(index, actor)) {
                handler.parameter()
                        .ifPresent(parameter -> new Search(actorPackage, "this message", "")
                                .inType(handler.message())
                                .ifPresent(found -> print(parameter, found, warnings)));
                if (handler.operation().isPresent()) {
                    handler.inputs().forEach(each -> checkArgument(index, actorPackage, handler, each, warnings));
                }
            }
        });
    }

    /** An argument is like a component of a record that has no constructor to copy it. */
    private void checkArgument(
            ClassIndex index, Element actorPackage, Handler handler, TreePath parameter, Warnings warnings) {
        var argument = index.trees().getElement(parameter);
        var name = "the argument " + argument.getSimpleName() + " of " + handler.label();
        new Search(actorPackage, name, " in " + name)
                .inType(argument.asType())
                .or(() -> Optional.of(new Finding(name, PASS_A_COPY)).filter(_ -> isContainer(argument.asType())))
                .ifPresent(found -> print(parameter, found, warnings));
    }

    private static void print(TreePath parameter, Finding found, Warnings warnings) {
        warnings.print(
                CODE, parameter, found.part() + " can be modified after the message is sent", List.of(found.help()));
    }

    private final class Search {
        private final Element actorPackage;
        /** The name of the message or argument that is searched. */
        private final String subject;
        /** The text that follows the name of a field. */
        private final String fieldSuffix;

        private final Set<Element> seen = new HashSet<>();

        Search(Element actorPackage, String subject, String fieldSuffix) {
            this.actorPackage = actorPackage;
            this.subject = subject;
            this.fieldSuffix = fieldSuffix;
        }

        Optional<Finding> inType(TypeMirror type) {
            if (type.getKind() != TypeKind.DECLARED
                    || !(((DeclaredType) type).asElement() instanceof TypeElement element)) {
                return Optional.empty();
            }
            var name = element.getQualifiedName().toString();
            if (MUTABLE_VALUES.contains(name)) {
                return Optional.of(new Finding(
                        "the " + element.getSimpleName() + " in " + subject, "replace it with an immutable value"));
            }
            if (OPAQUE.stream().anyMatch(name::startsWith) || isDeclaredImmutable(element)) {
                return inAny(((DeclaredType) type).getTypeArguments());
            }
            // The arguments in a generated record are reported at their operation, where they can be fixed.
            if (Operation.isMessage(element) || !seen.add(element)) {
                return Optional.empty();
            }
            return ElementFilter.fieldsIn(element.getEnclosedElements()).stream()
                    .flatMap(each -> inField(element, each).stream())
                    .findFirst()
                    .or(() -> inType(element.getSuperclass()))
                    .or(() -> inAny(element.getPermittedSubclasses()));
        }

        private Optional<Finding> inAny(List<? extends TypeMirror> types) {
            return types.stream().flatMap(each -> inType(each).stream()).findFirst();
        }

        /** A hidden field in a class without setters is an implementation detail, such as a cached hash code. */
        private Optional<Finding> inField(TypeElement owner, VariableElement field) {
            var modifiers = field.getModifiers();
            if (modifiers.contains(Modifier.STATIC) || modifiers.contains(Modifier.TRANSIENT)) {
                return Optional.empty();
            }
            var name = owner.getSimpleName() + "." + field.getSimpleName() + fieldSuffix;
            boolean isRecord = owner.getKind() == ElementKind.RECORD;
            if (!isRecord && !isVisible(field) && !hasMutator(owner)) {
                return inHidden(field.asType());
            }
            if (!modifiers.contains(Modifier.FINAL)) {
                return Optional.of(
                        new Finding(name, "make " + owner.getSimpleName() + " a record, or make its fields final"));
            }
            return inType(field.asType())
                    .or(() -> isContainer(field.asType())
                                    && (isRecord ? Records.storesArguments(elements, owner) : isVisible(field))
                            ? Optional.of(new Finding(name, PASS_A_COPY))
                            : Optional.empty());
        }

        /** A getter may copy a hidden {@code Date} or {@code StringBuilder}, but rarely an application object. */
        private Optional<Finding> inHidden(TypeMirror type) {
            return MUTABLE_VALUES.stream().anyMatch(each -> Names.is(type, each)) ? Optional.empty() : inType(type);
        }

        private boolean isVisible(Element field) {
            return field.getModifiers().contains(Modifier.PUBLIC)
                    || (!field.getModifiers().contains(Modifier.PRIVATE)
                            && elements.getPackageOf(field).equals(actorPackage));
        }
    }

    /** {@code byte[]} is allowed, because the JDK has no immutable type for binary data. */
    private static boolean isContainer(TypeMirror type) {
        return Mutations.isUnsynchronized(type)
                && !(type instanceof ArrayType array && array.getComponentType().getKind() == TypeKind.BYTE);
    }

    private static boolean hasMutator(TypeElement type) {
        return ElementFilter.methodsIn(type.getEnclosedElements()).stream()
                .filter(each -> !each.getModifiers().contains(Modifier.PRIVATE)
                        && !each.getModifiers().contains(Modifier.STATIC))
                .anyMatch(each -> each.getReturnType().getKind() == TypeKind.VOID
                        || each.getSimpleName().toString().matches("set[A-Z].*"));
    }

    /** Enum constants are shared anyway, and generated protobuf messages have non-final fields that never change. */
    private static boolean isDeclaredImmutable(TypeElement type) {
        return type.getKind() == ElementKind.ENUM
                || Names.is(type.asType(), "com.google.protobuf.MessageLite")
                || type.getAnnotationMirrors().stream()
                        .anyMatch(each -> each.getAnnotationType()
                                .asElement()
                                .getSimpleName()
                                .contentEquals("Immutable"));
    }
}
