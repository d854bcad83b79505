package dev.casty.processor.generate.output;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.NameAllocator;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.declaration.Constructor;

/**
 * Names the nested classes and constants of generated code so that they don't hide a user's class in the unnamed
 * package. Any other hidden class is simply written with its package.
 */
public final class MemberNames {
    private MemberNames() {}

    /** Returns an allocator in which the names of those classes are taken. */
    public static NameAllocator allocator(ActorModel actor) {
        var names = new NameAllocator();
        actor.unqualifiable().forEach(names::newName);
        return names;
    }

    /** Returns the name of a class that is nested in a generated class. */
    public static ClassName nested(ActorModel actor, ClassName outer, String name) {
        return outer.nestedClass(allocator(actor).newName(name));
    }

    /** Returns an allocator for variables that must not clash with a constructor's arguments. */
    public static NameAllocator locals(Constructor constructor) {
        var names = new NameAllocator();
        constructor.arguments().forEach(each -> names.newName(each.name()));
        return names;
    }
}
