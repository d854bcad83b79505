package dev.casty.lint.source;

import javax.lang.model.element.Element;
import javax.lang.model.element.PackageElement;
import javax.lang.model.element.TypeElement;

/** Derives the names of an actor's generated ref and context. */
public final class ActorRefs {
    private ActorRefs() {}

    /** The qualified name of an actor's generated ref. */
    public static String refOf(TypeElement actor) {
        return prefix(actor) + "Ref";
    }

    /** The qualified name of an actor's generated context. */
    public static String contextOf(TypeElement actor) {
        return prefix(actor) + "Context";
    }

    private static String prefix(TypeElement actor) {
        var prefix = Names.annotationValue(actor, "Prefix", "value")
                .map(String::valueOf)
                .orElseGet(() -> nested(actor));
        Element enclosing = actor;
        while (enclosing.getEnclosingElement() instanceof TypeElement outer) {
            enclosing = outer;
        }
        return enclosing.getEnclosingElement() instanceof PackageElement parent && !parent.isUnnamed()
                ? parent.getQualifiedName() + "." + prefix
                : prefix;
    }

    private static String nested(TypeElement type) {
        return (type.getEnclosingElement() instanceof TypeElement enclosing ? nested(enclosing) + "_" : "")
                + type.getSimpleName();
    }
}
