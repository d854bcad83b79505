package dev.casty.lint.source;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import org.jspecify.annotations.Nullable;

/** Matches types, members and annotations by qualified name, so that the plugin doesn't depend on the runtime. */
public final class Names {
    public static final String CONTEXT = "dev.casty.ActorContext";
    public static final String REF = "dev.casty.ActorRef";
    public static final String REPLY_TO = "dev.casty.ReplyTo";

    private Names() {}

    /** Returns whether an element has one of Casty's annotations, which is given by its simple name. */
    public static boolean isAnnotated(Element element, String annotation) {
        return element.getAnnotationMirrors().stream()
                .anyMatch(each -> of(each.getAnnotationType()).equals("dev.casty.annotation." + annotation));
    }

    /** Returns whether an element has one of Casty's annotations, which are given by their simple names. */
    public static boolean hasAny(Element element, List<String> annotations) {
        return annotations.stream().anyMatch(each -> isAnnotated(element, each));
    }

    /** Returns the value that an element's annotation declares explicitly. The annotation is one of Casty's. */
    public static Optional<Object> annotationValue(Element element, String annotation, String name) {
        return element.getAnnotationMirrors().stream()
                .filter(each -> of(each.getAnnotationType()).equals("dev.casty.annotation." + annotation))
                .flatMap(each -> each.getElementValues().entrySet().stream())
                .filter(each -> each.getKey().getSimpleName().contentEquals(name))
                .map(each -> each.getValue().getValue())
                .findFirst();
    }

    /** Returns the qualified name of a type's class, or an empty string if it has none. */
    public static String of(TypeMirror type) {
        return type instanceof DeclaredType declared && declared.asElement() instanceof TypeElement element
                ? element.getQualifiedName().toString()
                : "";
    }

    /** Returns the qualified name of the class that declares a member, or an empty string if there is none. */
    public static String ofOwner(Element member) {
        return member.getEnclosingElement() instanceof TypeElement owner ? of(owner.asType()) : "";
    }

    /** Returns whether an element is a member of the named class or of a subtype. */
    public static boolean isMemberOf(Element member, String type) {
        return member.getEnclosingElement() instanceof TypeElement owner && is(owner.asType(), type);
    }

    /** Whether an element is {@code deliverTo} or one of its variants, on an actor's context. */
    public static boolean isDeliverTo(@Nullable Element element) {
        return element != null
                && (element.getSimpleName().toString().startsWith("deliverTo")
                        || element.getSimpleName().contentEquals("compensate"))
                && isMemberOf(element, CONTEXT);
    }

    /** Returns whether a type is the named class or a subtype of it. */
    public static boolean is(TypeMirror type, String name) {
        return type.getKind() == TypeKind.DECLARED
                && ((DeclaredType) type).asElement() instanceof TypeElement element
                && (element.getQualifiedName().contentEquals(name)
                        || is(element.getSuperclass(), name)
                        || element.getInterfaces().stream().anyMatch(each -> is(each, name)));
    }

    /** Returns the qualified names of a type's class and all its supertypes. */
    public static Set<String> supertypes(TypeMirror type) {
        var names = new TreeSet<String>();
        if (type.getKind() == TypeKind.DECLARED && ((DeclaredType) type).asElement() instanceof TypeElement element) {
            names.add(element.getQualifiedName().toString());
            names.addAll(supertypes(element.getSuperclass()));
            element.getInterfaces().forEach(each -> names.addAll(supertypes(each)));
        }
        return names;
    }
}
