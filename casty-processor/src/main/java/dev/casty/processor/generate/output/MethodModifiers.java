package dev.casty.processor.generate.output;

import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.Visibility;
import java.util.List;
import javax.lang.model.element.Modifier;

/** Chooses the access modifiers of generated methods, so that none exposes a type that is less visible than itself. */
public final class MethodModifiers {

    private MethodModifiers() {}

    /**
     * Returns the modifiers of an instance method with a signature of this visibility. In a non-public class, all
     * methods are public.
     */
    public static List<Modifier> method(Declaration owner, Visibility signature) {
        boolean wouldExposeType = owner.effectiveVisibility() == Visibility.PUBLIC && signature != Visibility.PUBLIC;
        return wouldExposeType ? List.of() : List.of(Modifier.PUBLIC);
    }

    /** Returns the modifiers of a static factory method that mirrors a declaration with this visibility. */
    public static List<Modifier> factory(Visibility visibility) {
        return visibility == Visibility.PUBLIC ? List.of(Modifier.PUBLIC, Modifier.STATIC) : List.of(Modifier.STATIC);
    }
}
