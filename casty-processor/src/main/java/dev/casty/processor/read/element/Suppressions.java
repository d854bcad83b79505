package dev.casty.processor.read.element;

import javax.lang.model.element.Element;
import javax.lang.model.element.PackageElement;

/** Applies {@code @SuppressWarnings} to the processor's warnings, which compilers don't do for processors. */
public final class Suppressions {
    private Suppressions() {}

    /** Returns whether an element, or a declaration around it, suppresses a code such as {@code CASTY-0416}. */
    public static boolean covers(Element element, String code) {
        return Declarations.withEnclosing(element)
                .takeWhile(each -> !(each instanceof PackageElement))
                .anyMatch(each -> Annotations.suppresses(each, code));
    }
}
