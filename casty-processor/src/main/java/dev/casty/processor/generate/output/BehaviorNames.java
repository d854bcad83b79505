package dev.casty.processor.generate.output;

import com.palantir.javapoet.NameAllocator;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.BehaviorModel;
import java.util.ArrayList;
import java.util.List;

/**
 * The names of one behavior's handler table in the generated dispatch class.
 *
 * @param constant the constant that holds the table, such as {@code CHECKED_OUT}
 * @param handlers the table's class, such as {@code CheckedOutHandlers}
 */
public record BehaviorNames(BehaviorModel model, String constant, String handlers) {
    /** The other constants of the dispatch class. */
    public static final List<String> RESERVED = List.of("BASE", "MESSAGES", "STATE", "SUPERVISION", "TYPE");

    public static BehaviorNames base(ActorModel actor) {
        return new BehaviorNames(
                actor.base(), "BASE", MemberNames.allocator(actor).newName("BaseHandlers"));
    }

    /** Allocates unique names for the nested behaviors, in order. */
    public static List<BehaviorNames> of(ActorModel actor) {
        var constants = new NameAllocator();
        RESERVED.forEach(constants::newName);
        var classes = MemberNames.allocator(actor);
        classes.newName("BaseHandlers");
        var names = new ArrayList<BehaviorNames>();
        for (var each : actor.behaviors()) {
            var simpleName = each.declaration().name().simpleName();
            names.add(new BehaviorNames(
                    each,
                    constants.newName(CodecNames.constant(simpleName)),
                    classes.newName(simpleName + "Handlers")));
        }
        return names;
    }
}
