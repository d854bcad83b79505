package dev.casty.tests.money;

import dev.casty.tests.money.SagaProgram.Leg;
import dev.casty.tests.money.SagaProgram.Step;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a saga's class. A refund doesn't check whether its debit has happened. */
final class SagaWriter {
    private final SagaProgram saga;
    private final Bodies bodies;

    SagaWriter(SagaProgram saga, Form form) {
        this.saga = saga;
        bodies = new Bodies(saga.name(), form);
    }

    void write(Sources sources) {
        sources.add(saga.name(), declaration());
        bodies.addTo(sources);
    }

    String declaration() {
        var methods = saga.steps().stream().map(this::methods).collect(Collectors.joining());
        for (var each : List.of("Broker", "Cashier", "Gateway", "Teller")) {
            methods +=
                    "@OnResult(%1$s.class) void of%1$s(Account.Change call, Result<Void> result) {}\n".formatted(each);
        }
        return """
            @Saga
            @Keyed("%1$s")
            abstract class %1$s%2$s {
                %1$s(String key) {}
            %3$s    @OnResult(Account.class) void changed(Account.Change call, Result<Void> result) {}
            }
            """.formatted(saga.name(), bodies.extendsClause(), methods.indent(4));
    }

    // @Step(timeout = "1m", undo = "step1Undo") void step1(Saga7Context ctx) {
    //     ctx.call(AccountRef.of(ctx, "payer1"), new Account.Change(-100, "order"));
    // }
    private String methods(Step step) {
        var name = step.name();
        var work = work(step);
        return switch (step.kind()) {
            case START -> "@Start " + method(name, work, "String order");
            case AWAIT -> annotation("Await", step) + method(name, work, "Approval approval");
            case WITHOUT_UNDO -> annotation("Step", step) + method(name, work);
            case POINT_OF_NO_RETURN -> annotation("Step", step, "pointOfNoReturn = true") + method(name, work);
            case UNDOABLE ->
                annotation("Step", step, "undo = \"" + name + "Undo\"")
                        + method(name, work)
                        + method(
                                name + "Undo",
                                step.legs().stream().map(SagaWriter::reversal).collect(Collectors.joining()));
        };
    }

    private static String annotation(String name, Step step, String... elements) {
        return Stream.concat(step.hasTimeout() ? Stream.of("timeout = \"1m\"") : Stream.empty(), Stream.of(elements))
                .collect(Collectors.joining(", ", "@" + name + "(", ") "));
    }

    private String method(String name, String body, String... message) {
        var parameters = Stream.concat(Stream.of(message), bodies.parameters(body).stream());
        return "void %s(%s) {\n%s}\n"
                .formatted(
                        name,
                        parameters.collect(Collectors.joining(", ")),
                        bodies.place(name, body).indent(4));
    }

    private static String work(Step step) {
        var code = new StringBuilder(step.legs().isEmpty() ? "long fee = 100 / 50;\n" : "");
        for (var leg : step.legs()) {
            code.append(
                    leg.followsRequest()
                            ? "World.current().request(\"%s\");\n".formatted(leg.account() + World.BEFORE)
                            : "");
            code.append(leg.transfer()
                    .code('"' + leg.account() + '"', Long.toString(leg.euros()), "\"order\"", "id.toString()"));
        }
        return code + (step.mails() ? "World.current().request(\"%s\");\n".formatted(step.name()) : "");
    }

    private static String reversal(Leg leg) {
        var name = '"' + leg.account() + '"';
        return switch (leg.reversal()) {
            case PROVIDED_BANK -> "bank.cancel(id.toString());\n";
            case BANK_WITHOUT_ID -> "bank.cancel(%s);\n".formatted(name);
            case RECORD_BANK -> "new Payout(%s, %d).cancel();\n".formatted(name, leg.euros());
            default -> leg.reversal().code(name, Long.toString(-leg.euros()), "\"refund\"", "id.forUndo().toString()");
        };
    }
}
