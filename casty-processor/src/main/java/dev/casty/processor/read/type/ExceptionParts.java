package dev.casty.processor.read.type;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.ExceptionModel.Argument;
import dev.casty.processor.model.ExceptionModel.Cause;
import dev.casty.processor.model.ExceptionModel.Part;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.ParameterNames;
import dev.casty.processor.read.element.TypeHierarchy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/**
 * Determines how to recreate an exception: with a constructor that takes all of its fields, and optionally its message
 * and cause. The runtime verifies that the constructor actually stores them.
 *
 * @param used the fields and accessors that supply the arguments
 */
record ExceptionParts(ExecutableElement constructor, List<Argument> arguments, List<Element> used) {
    private static final String MESSAGE = "message";

    /** The names that a record component must not have. */
    private static final Set<String> RESERVED =
            Set.of("clone", "finalize", "getClass", "hashCode", "notify", "notifyAll", "toString", "wait");

    /** Chooses the constructor with the most parameters; empty if none covers all fields. */
    static Optional<ExceptionParts> of(Compilation compilation, TypeElement actor, TypeElement type) {
        var reader = new Reader(compilation, actor, type);
        return ElementFilter.constructorsIn(type.getEnclosedElements()).stream()
                .flatMap(each -> reader.read(each).stream())
                .max(Comparator.comparingInt(each -> each.arguments().size()));
    }

    /** Returns the type of a field, or the return type of a method. */
    static TypeMirror typeOf(Element element) {
        return element instanceof ExecutableElement method ? method.getReturnType() : element.asType();
    }

    /** Returns the source code that reads a field or calls an accessor, such as {@code item()}. */
    static String access(Element member) {
        return member.getSimpleName() + (member instanceof ExecutableElement ? "()" : "");
    }

    /** Matches the constructors of one class with its fields. */
    private static final class Reader {
        private final Compilation compilation;
        private final TypeElement actor;
        private final TypeReader types;
        private final List<VariableElement> fields = new ArrayList<>();
        private final List<ExecutableElement> methods = new ArrayList<>();

        Reader(Compilation compilation, TypeElement actor, TypeElement type) {
            this.compilation = compilation;
            this.actor = actor;
            // A separate reader, so that an unresolved type here doesn't block generating the actor.
            types = new TypeReader(compilation, actor);
            for (var each : TypeHierarchy.of(type).classes()) {
                if (ExceptionReader.isUserDefined(ClassName.get(each).packageName())) {
                    Declarations.instanceFields(each).forEach(fields::add);
                    methods.addAll(ElementFilter.methodsIn(each.getEnclosedElements()));
                }
            }
        }

        Optional<ExceptionParts> read(ExecutableElement constructor) {
            if (!compilation.isMemberVisible(constructor, actor)
                    || !constructor.getThrownTypes().isEmpty()) {
                return Optional.empty();
            }
            var remaining = new ArrayList<>(fields);
            var arguments = new ArrayList<Argument>();
            var used = new ArrayList<Element>();
            var names = ParameterNames.inThisModule(compilation, constructor);
            for (var parameter : constructor.getParameters()) {
                var type = type(parameter.asType());
                var name = names.map(
                                each -> each.get(constructor.getParameters().indexOf(parameter)))
                        .orElse(parameter.getSimpleName().toString());
                var field = field(remaining, name, names.isPresent(), type);
                if (field.isPresent()) {
                    remaining.remove(field.get());
                    var source = source(field.get(), type);
                    if (source.isEmpty()) {
                        return Optional.empty();
                    }
                    used.add(source.get());
                    arguments.add(new Part(field.get().getSimpleName().toString(), type, access(source.get())));
                } else if (type.equals(ClassName.get(String.class))) {
                    arguments.add(new Part(MESSAGE, type, "getMessage()"));
                } else if (type.equals(KnownTypes.THROWABLE)) {
                    arguments.add(new Cause());
                } else {
                    return Optional.empty();
                }
            }
            return remaining.isEmpty() && types.isResolved() && areDistinct(arguments)
                    ? Optional.of(new ExceptionParts(constructor, arguments, used))
                    : Optional.empty();
        }

        private static boolean areDistinct(List<Argument> arguments) {
            var names = arguments.stream()
                    .map(each -> each instanceof Part part ? part.name() : "")
                    .toList();
            return names.stream().distinct().count() == names.size()
                    && names.stream().noneMatch(RESERVED::contains);
        }

        private TypeName type(TypeMirror type) {
            return types.read(type, actor).name();
        }

        /**
         * Finds the field with a parameter's name and type. The class file of another module may lack parameter names, so
         * the next field of that type is used if none has the name.
         */
        private Optional<VariableElement> field(
                List<VariableElement> remaining, String name, boolean isNameCertain, TypeName type) {
            var named = remaining.stream()
                    .filter(each -> each.getSimpleName().contentEquals(name))
                    .findFirst();
            return (named.isPresent() || isNameCertain ? named.stream() : remaining.stream())
                    .filter(each -> type(each.asType()).equals(type))
                    .findFirst();
        }

        /** Returns the accessor or field through which code in the actor's package can read the value. */
        private Optional<Element> source(VariableElement field, TypeName type) {
            var name = field.getSimpleName().toString();
            var getter = Character.toUpperCase(name.charAt(0)) + name.substring(1);
            var accessors = Set.of(name, "get" + getter, "is" + getter);
            return methods.stream()
                    .filter(each -> accessors.contains(each.getSimpleName().toString())
                            && each.getParameters().isEmpty()
                            && each.getThrownTypes().isEmpty()
                            && compilation.isMemberVisible(each, actor)
                            && type(each.getReturnType()).equals(type))
                    .map(Element.class::cast)
                    .findFirst()
                    .or(() -> Optional.<Element>of(field).filter(each -> compilation.isMemberVisible(each, actor)));
        }
    }
}
