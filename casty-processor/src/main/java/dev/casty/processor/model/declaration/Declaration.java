package dev.casty.processor.model.declaration;

import com.palantir.javapoet.ClassName;
import java.util.List;

/**
 * Describes the header of a class declaration: its name, kind, modifiers and type parameters.
 *
 * @param visibility the declared visibility
 * @param effectiveVisibility the narrowest visibility of the class and its enclosing classes
 * @param isAbstract whether it is an abstract class or an interface
 * @param inner whether it is nested and not static
 */
public record Declaration(
        ClassName name,
        Kind kind,
        Visibility visibility,
        Visibility effectiveVisibility,
        boolean isAbstract,
        boolean inner,
        List<String> typeParameters,
        Origin origin) {

    public enum Kind {
        CLASS,
        RECORD,
        ENUM,
        INTERFACE,
        ANNOTATION
    }

    /** Returns the name without its package, such as {@code Outer.Cart}. */
    public String label() {
        return String.join(".", name.simpleNames());
    }
}
