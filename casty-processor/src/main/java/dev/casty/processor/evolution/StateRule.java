package dev.casty.processor.evolution;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.Migration;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.schema.Fact;
import dev.casty.processor.schema.SchemaType;
import dev.casty.processor.schema.Verb;
import java.util.List;
import java.util.stream.Stream;

/** Checks that a durable actor can read the states that earlier versions stored in journals. */
record StateRule(Evolution evolution, TypeComparison types) {
    Stream<Violation> check() {
        var subject = evolution.subject();
        var fields = evolution.recordedParts(Verb.KEEPS);
        var saved = evolution.recordedParts(Verb.SAVES);
        if (!(evolution.actor().durability() instanceof Durable durable)) {
            return Stream.concat(fields.stream(), saved.stream()).limit(1).map(this::noLongerDurable);
        }
        var others = durable.isCustom() ? fields : saved;
        if (!others.isEmpty()) {
            return Stream.of(formChanged(durable, others.get(0)));
        }
        fields.forEach(each -> compareField(durable, each));
        types.checkRisks(new FieldChanges(evolution, subject, subject, Verb.KEEPS));
        saved.forEach(each -> compare(
                each,
                "the state of " + evolution.label(),
                durable.saves().get(0).origin(),
                TypeComparison.Use.STORED));
        return behaviors();
    }

    private Violation noLongerDurable(Fact known) {
        return Violation.of(
                        Code.REMOVED,
                        evolution.origin(),
                        evolution.label() + " is no longer @Durable, so its stored states would be lost")
                .because(evolution.quoted(known))
                .help(
                        "annotate it with @Durable again;",
                        "if its states are not needed, delete the lines of " + evolution.subject() + " from "
                                + evolution.file());
    }

    private Violation formChanged(Durable durable, Fact known) {
        boolean isCustom = durable.isCustom();
        return Violation.of(
                        Code.UNREADABLE_TYPE,
                        durable.origin(),
                        "the state of " + evolution.label()
                                + (isCustom
                                        ? " changed from fields to the result of a @SaveState method"
                                        : " changed from the result of a @SaveState method to fields"))
                .because("the two forms are incompatible", evolution.quoted(known))
                .help(
                        "go back to " + (isCustom ? "fields" : "the method") + ";",
                        "if no journal still has such a state, delete the lines of " + evolution.subject() + " from "
                                + evolution.file());
    }

    /** Compares stored fields with the types as which a migration takes them. */
    void compareInputs(List<Fact> stored, Migration migration) {
        var method = migration.method();
        for (var each : stored) {
            var what = (each.name().isEmpty() ? "the state" : each.name()) + " in the parameter of " + method.name();
            compare(each, what, method.origin(), TypeComparison.Use.STORED);
            if (TypeNames.erased(migration.parameterType()) instanceof ClassName holder) {
                types.compareNulls(each, holder.reflectionName(), what, method.origin());
            }
        }
    }

    private void compareField(Durable durable, Fact known) {
        durable.persisted().stream()
                .filter(each -> Fact.escaped(each.stableName()).equals(known.name()))
                .forEach(field -> {
                    var what = known.name() + " of " + evolution.label();
                    compare(
                            known,
                            what,
                            field.origin(),
                            field.isFinal() ? TypeComparison.Use.REFILLED : TypeComparison.Use.STORED);
                    types.compareNulls(known, evolution.className(), what, field.origin());
                });
    }

    private void compare(Fact known, String what, Origin origin, TypeComparison.Use use) {
        for (var now : evolution.currentPart(known.verb(), known.name())) {
            var written = SchemaType.parse(known.type());
            var read = SchemaType.parse(now.type());
            if (known.verb() == Verb.KEEPS && ContainerKind.losesEdits(written, read)) {
                types.reject(
                        known,
                        written,
                        read,
                        what,
                        origin,
                        "journaled edits of a " + written.name() + " can only be replayed on a " + written.name());
            } else {
                types.compare(known, now.type(), what, origin, use);
            }
        }
    }

    private Stream<Violation> behaviors() {
        var subject = evolution.subject();
        for (var known : evolution.recordedParts(Verb.BECOMES)) {
            for (var now : evolution.currentPart(Verb.BECOMES, known.name())) {
                var what = "the behavior " + known.name();
                types.compare(known, now.type(), what, evolution.origin(now.type()), TypeComparison.Use.STORED);
            }
        }
        return evolution.removed(subject, subject, Verb.BECOMES).stream()
                .map(each -> RemovalError.ofActorPart(
                        evolution,
                        each,
                        "the behavior " + each.name() + " was removed from " + evolution.label()
                                + ", but stored data may still contain it"));
    }
}
