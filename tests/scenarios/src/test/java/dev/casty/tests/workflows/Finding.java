package dev.casty.tests.workflows;

import java.io.PrintWriter;
import java.io.StringWriter;

/** A violation, with everything that is needed to understand and replay it. */
record Finding(SagaShape saga, Violation.Kind kind, String summary, String detail) {
    static Finding ofRun(SagaShape saga, Script script, History history, Violation violation) {
        return new Finding(
                saga,
                violation.kind,
                "%s, %s: %s".formatted(nameOf(script), history.run.id(), violation.getMessage()),
                history.toString());
    }

    static Finding ofSimulation(SagaShape saga, Script script, Throwable failure) {
        var trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace));
        return new Finding(
                saga, Violation.Kind.EXCEPTION, nameOf(script) + ": " + failure.getCause(), trace.toString());
    }

    private static String nameOf(Script script) {
        return "simulation " + script.seed() + " on " + script.topology();
    }

    String headline() {
        return "seed " + saga.seed() + ", " + kind + ", " + summary;
    }

    String report() {
        return "%s\n%s\n\nThe second release, after %s:\n%s"
                .formatted(headline(), detail, saga.change(), new SagaWriter(saga, true).sagaClass());
    }
}
