package dev.casty.processor.validate.actor;

import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;

/** Describes a class that a build processes from a class file, which lacks the names that are stored or sent. */
public final class MissingParameterNames {
    private MissingParameterNames() {}

    public static Violation in(Declaration type) {
        return of(
                type, "the names of a constructor's parameters are stored and sent, and decide which fields are state");
    }

    public static Violation inCluster(Declaration actor) {
        return of(actor, "nodes send the names of a constructor's parameters, so all of them must run this same build");
    }

    public static Violation inOperationsOf(Declaration actor) {
        return of(actor, "the parameters of an operation name the components of its record, which are stored and sent");
    }

    private static Violation of(Declaration type, String reason) {
        return Violation.of(
                        Code.MISSING_PARAMETER_NAMES,
                        type.origin(),
                        "the class file of " + type.label() + " has no parameter names")
                .because(reason)
                .help("compile with -g or -parameters, and run a clean build");
    }
}
