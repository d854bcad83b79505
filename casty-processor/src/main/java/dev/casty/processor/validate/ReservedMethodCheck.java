package dev.casty.processor.validate;

import dev.casty.processor.model.SagaModel;
import dev.casty.processor.model.SagaModel.ReservedMethod;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.util.List;

/** Reports the methods of a saga whose signatures the generated actor needs for itself. */
public record ReservedMethodCheck(SagaModel saga) {
    List<Violation> errors() {
        return saga.reservedMethods().stream()
                .filter(each -> !each.isOverridable())
                .map(each -> violation(each, ""))
                .toList();
    }

    /** Returns the methods that compile but never run. A warning would fail a build that treats it as an error. */
    public List<Violation> notes() {
        return saga.reservedMethods().stream()
                .filter(ReservedMethod::isOverridable)
                .map(each -> violation(each, ", which overrides it"))
                .toList();
    }

    private Violation violation(ReservedMethod method, String consequence) {
        return Violation.of(
                        Code.INVALID_STEP,
                        method.origin(),
                        "the method " + method.signature() + " of "
                                + saga.declaration().label() + " is reserved for the generated actor" + consequence)
                .help("rename it; a step keeps its stored name with @StableName");
    }
}
