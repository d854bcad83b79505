package dev.casty.lint.source;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;

/** Determines whether a record stores its constructor arguments without a defensive copy. */
public final class Records {
    private Records() {}

    /**
     * Returns whether a type is a record that stores its arguments without copying them. That is known for the
     * record of an operation, and for a record that is being compiled and whose canonical constructor is implicit.
     */
    public static boolean storesArguments(Elements elements, Element type) {
        return type.getKind() == ElementKind.RECORD
                && ElementFilter.constructorsIn(type.getEnclosedElements()).stream()
                        .anyMatch(each -> isImplicit(elements, each));
    }

    /** Returns whether a record constructor was supplied by the compiler. A class file doesn't show that. */
    public static boolean isImplicit(Elements elements, Element constructor) {
        return constructor.getKind() == ElementKind.CONSTRUCTOR
                && constructor.getEnclosingElement() instanceof TypeElement type
                && type.getKind() == ElementKind.RECORD
                && (elements.getOrigin(constructor) == Elements.Origin.MANDATED || Operation.isMessage(type));
    }
}
