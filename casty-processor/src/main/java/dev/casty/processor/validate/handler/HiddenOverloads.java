package dev.casty.processor.validate.handler;

import dev.casty.processor.model.declaration.HiddenOverload;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;

/** Describes an annotated method that Casty can't call, because javac withholds it. */
public final class HiddenOverloads {
    private HiddenOverloads() {}

    public static Violation describe(HiddenOverload hidden) {
        return Violation.of(
                        Code.HIDDEN_OVERLOAD,
                        hidden.origin(),
                        "Casty can't call a later overload of " + hidden.method() + ", because javac hides it")
                .because("javac treats that overload as a duplicate until " + hidden.unresolvedType()
                        + " has been generated")
                .help("rename one of the methods");
    }
}
