package dev.casty.processor.generate.output;

import dev.casty.processor.model.declaration.Visibility;
import javax.lang.model.element.Modifier;

/** Chooses the access modifiers of generated methods, so that none exposes a type that is less visible than itself. */
public final class MethodModifiers {
    private static final Modifier[] PUBLIC = {Modifier.PUBLIC};
    private static final Modifier[] PACKAGE = {};

    private MethodModifiers() {}

    /**
     * Returns the modifiers of an instance method, given the effective visibility of its class and its signature. In a
     * non-public class, all methods are public.
     */
    public static Modifier[] method(Visibility owner, Visibility signature) {
        return owner == Visibility.PUBLIC && signature != Visibility.PUBLIC ? PACKAGE.clone() : PUBLIC.clone();
    }

    /** Returns the modifiers of a static factory method that mirrors a declaration with this visibility. */
    public static Modifier[] factory(Visibility visibility) {
        return visibility == Visibility.PUBLIC ? PUBLIC.clone() : PACKAGE.clone();
    }
}
