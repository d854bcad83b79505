package dev.casty.tests.releases;

import dev.casty.tests.releases.Program.Follower;
import dev.casty.tests.releases.Program.Type;
import dev.casty.tests.releases.Program.Variable;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The changes that a developer makes between two releases. Whether one is safe is for the compiler to decide. */
enum SourceChange {
    RENAME_VARIABLE(ofVariable((program, holder, variable) -> variable.name = unstoredName(program, holder))),
    RENAME_VARIABLE_KEEPING_ITS_NAME(ofVariable(SourceChange::renameKeepingItsName)),
    WIDEN_VARIABLE(ofVariable((program, holder, variable) -> variable.type = "long")),
    RETYPE_VARIABLE(ofVariable((program, holder, variable) -> variable.type = "String")),
    ADD_VARIABLE(ofVariable(
            (program, holder, _) -> holder.variables.add(program.variable(holder, unstoredName(program, holder))))),
    REORDER_VARIABLES(ofVariable((program, holder, _) -> Collections.reverse(holder.variables))),
    REMOVE_VARIABLE(ofVariable((program, holder, variable) -> holder.variables.remove(variable))),
    DROP_VARIABLE(ofVariable((program, holder, variable) -> {
        holder.variables.remove(variable);
        holder.dropped.add(variable.name);
        program.droppedIds.add(variable.id);
    })),

    RENAME_ACTOR(program -> anyActor(program).name += "2"),
    RENAME_ACTOR_KEEPING_ITS_NAME(program -> renameKeeping(anyActor(program), "shop.")),
    RENAME_RECORD(program -> program.any(program.records()).name += "2"),
    RENAME_RECORD_KEEPING_ITS_SIMPLE_NAME(program -> renameKeeping(program.any(program.records()), "")),
    RENAME_RECORD_KEEPING_ITS_BINARY_NAME(program -> {
        var record = program.any(program.records());
        renameKeeping(record, "shop." + program.enclosing(record).id + "$");
    }),

    RENAME_KEY_PART(ofKey((program, actor) -> program.any(actor.key).name = unstoredName(program, actor))),
    WIDEN_KEY_PART(ofKey((program, actor) -> program.any(actor.key).type = "long")),
    ADD_KEY_PART(ofKey((program, actor) -> actor.key.add(program.variable(actor, unstoredName(program, actor))))),
    REMOVE_KEY_PART(ofKey((program, actor) -> actor.key.removeLast())),
    REORDER_KEY(ofKey((program, actor) -> Collections.reverse(actor.key))),
    CHANGE_PREFIX(ofKey((program, actor) -> actor.prefix = "new" + actor.prefix)),

    LIST_OR_UNLIST_FOLLOWER(ofFollower(follower -> follower.isListed = !follower.isListed)),
    REMOVE_FOLLOWER(program -> program.followers.remove(program.any(program.followers))),
    SWITCH_TO_OR_FROM_EMITTED(ofFollower(follower -> follower.takesEmitted = !follower.takesEmitted)),
    ADD_OR_REMOVE_EMITTED_HANDLER(ofFollower(follower -> follower.followsTill = !follower.followsTill)),
    IGNORE_EVENT(ofFollower(follower -> follower.ignoresRefunds = true)),
    MAKE_FOLLOWER_DURABLE_OR_NOT(ofFollower(follower -> follower.isDurable = follower.stashes || !follower.isDurable)),
    REMOVE_RESULT_HANDLER(program -> program.hasResultHandler = false),

    RAISE_VERSION(program -> program.version = 2),
    MIGRATE_FIELD(program -> migrate(program, program.any(program.emitter.variables)));

    private final Consumer<Program> action;

    private interface VariableChange {
        void apply(Program program, Type holder, Variable variable);
    }

    SourceChange(Consumer<Program> action) {
        this.action = action;
    }

    void applyTo(Program program) {
        action.accept(program);
    }

    /** Half of these changes concern events, whose components also supply keys. */
    private static Consumer<Program> ofVariable(VariableChange change) {
        return program -> {
            var holder = program.any(
                    program.random.nextBoolean()
                            ? List.of(program.payment, program.refund)
                            : Stream.concat(Stream.of(program.emitter), program.records().stream())
                                    .toList());
            change.apply(program, holder, program.any(holder.variables));
        };
    }

    private static Consumer<Program> ofKey(BiConsumer<Program, Type> change) {
        return program -> change.accept(
                program,
                program.any(program.actors().stream()
                        .filter(each -> !each.key.isEmpty())
                        .toList()));
    }

    private static Consumer<Program> ofFollower(Consumer<Follower> change) {
        return program -> change.accept(program.any(program.followers));
    }

    private static Type anyActor(Program program) {
        return program.random.nextBoolean() ? program.emitter : program.any(program.actors());
    }

    private static String unstoredName(Program program, Type holder) {
        var free = Program.NAMES.stream()
                .filter(each -> !holder.storedNames.contains(each))
                .filter(each -> holder.variables.stream().noneMatch(other -> other.name.equals(each)))
                .toList();
        var name = free.isEmpty() ? "extra" + holder.storedNames.size() : program.any(free);
        holder.storedNames.add(name);
        return name;
    }

    private static void renameKeepingItsName(Program program, Type holder, Variable variable) {
        if (variable.annotation.isEmpty()) {
            variable.annotation = "@StableName(\"" + variable.name + "\")";
        }
        variable.name = unstoredName(program, holder);
    }

    private static void renameKeeping(Type type, String qualifier) {
        type.annotation = "@StableName(\"" + qualifier + type.id + "\")";
        type.name += "2";
    }

    /** Converts a field to a string with another name. */
    private static void migrate(Program program, Variable field) {
        if (!program.emitter.extraMembers.isEmpty()) {
            return;
        }
        var name = unstoredName(program, program.emitter);
        program.version = 2;
        program.emitter.extraMembers = """
            record Before(%s int %s) {}
            record After(String %s) {}
            @Migrate(from = 1, sameMeaning = {<Expire>.class, <Paid>.class, <Refunded>.class, <Bank>.<Charge>.class})
            static After migrate(Before old) { return new After("" + old.%2$s()); }
            """.formatted(field.annotation, field.name, name);
        field.name = name;
        field.type = "String";
        field.annotation = "";
    }
}
