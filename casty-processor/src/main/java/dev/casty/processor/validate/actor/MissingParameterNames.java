package dev.casty.processor.validate.actor;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;

/** Describes a class that a build processes from a class file, which lacks the names that are stored or sent. */
public final class MissingParameterNames {
    private MissingParameterNames() {}

    public static Violation in(Declaration type) {
        return Violation.of(
                        Code.MISSING_PARAMETER_NAMES,
                        type.origin(),
                        "the class file of " + type.label() + " has no parameter names")
                .because("the names of a constructor's parameters are stored and sent, and decide which fields are"
                        + " state")
                .help("compile with -g or -parameters, and run a clean build");
    }

    /** Takes the class that declares the operations, which the actor may have inherited. */
    public static Violation inOperationsOf(Declaration actor, ClassName declaring) {
        return Violation.of(
                        Code.MISSING_PARAMETER_NAMES,
                        actor.origin(),
                        "the class file of " + TypeNames.of(declaring) + " has no parameter names")
                .because("the parameters of an operation name the components of its record, which are stored and sent")
                .help("compile it with -g or -parameters, and run a clean build");
    }
}
