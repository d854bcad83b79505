package dev.casty.tests.money;

import java.util.List;

/**
 * One run of a program in one form.
 *
 * @param run the index in {@link Program#runs}
 *  @param result the outcome with the ending and the balances, which is compared between forms
 */
record Trial(
        Program program,
        int run,
        Form form,
        Outcome outcome,
        String result,
        boolean hasHazard,
        boolean isRefusedBeforeCrash,
        String details) {
    static Trial observed(Program program, int run, Form form, Observation seen) {
        var outcome = seen.judge(program.plan());
        var result = outcome + " " + seen.ending() + " " + seen.balances();
        var details = List.of(seen.holds(), seen.hazards(), seen.reports()).toString();
        return new Trial(
                program, run, form, outcome, result, !seen.hazards().isEmpty(), seen.isRefusedBeforeCrash(), details);
    }

    static Trial rejected(Program program, int run, Form form, String error) {
        var outcome = Outcome.REJECTED_BY_COMPILER;
        return new Trial(program, run, form, outcome, outcome.name(), false, false, error);
    }

    String key() {
        return program.name() + "/" + run + "/" + form;
    }

    Faults faults() {
        return program.runs().get(run);
    }

    /** Returns whether it waits for an operator, and its faults allow that. */
    boolean isExcused() {
        return outcome == Outcome.HELD && program.mayNeedOperator(faults());
    }

    /**
     * Returns whether another form must have the same result. A form with fewer commits may have reached its payout when
     * the crash comes. If the payout then waits for an operator, it has had a fault that a slower form was spared.
     */
    boolean isComparableTo(Trial other) {
        return isRefusedBeforeCrash == other.isRefusedBeforeCrash || !(isRefusedBeforeCrash ? this : other).isExcused();
    }

    String describe(String problem) {
        var source = switch (program) {
            case HandlerProgram handler -> handler + "\n" + HandlerWriter.body(handler);
            case SagaProgram saga -> new SagaWriter(saga, Form.INLINE).declaration();
        };
        return "%s %s: %s\n%s\n%s\n%sReplay with -Dcasty.seed=%d -Dcasty.depth=1\n"
                .formatted(key(), problem, result, faults(), details, source, program.seed());
    }
}
