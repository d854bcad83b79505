package dev.casty.processor;

import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.Sagas;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.lang.model.element.TypeElement;

/**
 * Checks the option {@code -Acasty.defaults} and the element {@code defaults} of {@code @Actor} and {@code @Saga}.
 * Version 3 is Casty's only behavior, so a program that asks for another must not compile.
 *
 * @param options the options of the compilation
 */
record DefaultsCheck(Map<String, String> options) {
    static final String OPTION = "casty.defaults";

    private static final String VERSION = "3";
    private static final String UPGRADE_STEP =
            "check the program against docs/reference/upgrading.md#changes-of-behavior, and then remove the ";

    /** Returns the error for the option. It has no position. */
    Optional<String> checkOption() {
        return options.containsKey(OPTION) && !VERSION.equals(options.get(OPTION))
                ? Optional.of("[" + Code.UNKNOWN_DEFAULTS + "] -A" + OPTION + "=" + options.get(OPTION)
                        + " selects defaults that Casty doesn't have: " + UPGRADE_STEP + "option")
                : Optional.empty();
    }

    static List<Violation> checkElement(TypeElement type, Declaration declaration) {
        return declaredBy(type)
                .filter(each -> !each.equals(VERSION))
                .map(each -> Violation.about(
                                Code.UNKNOWN_DEFAULTS,
                                declaration,
                                "declares defaults = " + each + ", which Casty doesn't have")
                        .help(UPGRADE_STEP + "element"))
                .stream()
                .toList();
    }

    /** Returns whether the option or the element shows that an actor was written for version 3. */
    boolean isConfirmedFor(TypeElement actor) {
        return options.containsKey(OPTION)
                || declaredBy(Sagas.behind(actor).orElse(actor)).isPresent();
    }

    private static Optional<String> declaredBy(TypeElement type) {
        return Annotations.find(type, Sagas.isSaga(type) ? Sagas.SAGA : KnownTypes.ACTOR)
                .flatMap(each -> Annotations.value(each, "defaults"))
                .map(each -> String.valueOf(each.getValue()));
    }
}
