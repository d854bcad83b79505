package dev.casty.tests.workflows;

import static java.util.stream.Collectors.joining;

import dev.casty.tests.workflows.StepShape.Trait;
import dev.casty.tests.workflows.StepShape.Work;
import java.util.ArrayList;
import java.util.List;

/** Writes the methods of one step. A refund doesn't check whether its debit happened, as in the guide's transfer. */
final class StepWriter {
    private final SagaShape saga;
    private final StepShape step;

    StepWriter(SagaShape saga, StepShape step) {
        this.saga = saga;
        this.step = step;
    }

    // @Step(undo = "undoStep1", timeout = "5s")
    // void step1(Flow7Context ctx) {
    //     ctx.call(account(ctx, order, "step1.0"), new Account.Change(order.run(), "step1.0", 1));
    // }
    String method(String name, String annotation) {
        var head = annotation + annotations();
        return switch (step.work()) {
            case SLEEP -> head + "Duration %s() {\n    return Duration.ofSeconds(3);\n}\n".formatted(name);
            case AWAIT -> head + procedure(name, "Signal" + step.number() + " signal", receive());
            default -> head + procedure(name, workParameters(), saga.isExtracted() ? delegation() : work());
        };
    }

    /** Returns the message class, the condition and the undo method, which a step shares with its replacement. */
    String companions() {
        var text = new StringBuilder();
        if (step.work() == Work.AWAIT) {
            text.append("record Signal%d(boolean approves) {}\n".formatted(step.number()));
        }
        if (saga.isExtracted() && !step.legs().isEmpty()) {
            var method = procedure("run", workParameters().replace("@Provided ", ""), work());
            text.append("record Work%d(Order order) {\n%s}\n".formatted(step.number(), method.indent(4)));
        }
        if (step.has(Trait.CONDITIONAL)) {
            text.append("boolean needsStep%d() {\n%s    return !order.skipped().contains(%d);\n}\n"
                    .formatted(step.number(), mayFail(Trouble.conditionOf(step)).indent(4), step.number()));
        }
        if (step.has(Trait.UNDOABLE)) {
            text.append(procedure("undoStep" + step.number(), parameters(false), undo()));
        }
        return text.toString();
    }

    /** Returns the statement of the {@code @OnResult} method that continues a chain. */
    String secondCall() {
        return "if (result instanceof Result.Done && call.leg().equals(\"%s\") && call.amount() > 0) {\n    %s}\n"
                .formatted(step.legs().getFirst(), call(step.legs().getLast()));
    }

    private String annotations() {
        var elements = new ArrayList<String>();
        addIf(Trait.UNDOABLE, "undo = \"undoStep" + step.number() + "\"", elements);
        addIf(Trait.CONDITIONAL, "when = \"needsStep" + step.number() + "\"", elements);
        addIf(Trait.TIMEOUT, step.work() == Work.AWAIT ? "timeout = \"20s\"" : "timeout = \"5s\"", elements);
        addIf(Trait.OPTIONAL, "optional = true", elements);
        addIf(Trait.DECLARED_POINT, "pointOfNoReturn = true", elements);
        var lines = new ArrayList<String>();
        var kind = switch (step.work()) {
            case AWAIT -> "@Await";
            case SLEEP -> "@Sleep";
            default -> "@Step";
        };
        lines.add(elements.isEmpty() ? kind : kind + "(" + String.join(", ", elements) + ")");
        addIf(Trait.ABORTS_ON_REFUSAL, "@Retry(abortOn = Troubles.Declined.class)", lines);
        addIf(
                Trait.LIMITED,
                "@Limit(name = \"%s.%s\", concurrent = 1, starts = 2)".formatted(saga.className(), step.name()),
                lines);
        return String.join("\n", lines) + "\n";
    }

    private void addIf(Trait trait, String text, List<String> texts) {
        if (step.has(trait)) {
            texts.add(text);
        }
    }

    // new Work1(order).run(service, id);
    private String delegation() {
        var arguments = workParameters().replaceAll("(@Provided )?[A-Z]\\w+ ", "");
        return "new Work%d(order).run(%s);\n".formatted(step.number(), arguments);
    }

    private String workParameters() {
        return step.has(Trait.STATIC_SERVICE) ? "" : parameters(step.has(Trait.REFUSES_BY_CONTEXT));
    }

    private String parameters(boolean refusesByContext) {
        var context = saga.className() + "Context ctx";
        var service = "@Provided BookingService service, StepId id";
        return switch (step.work()) {
            case EXTERNAL -> refusesByContext ? service + ", " + context : service;
            case MIXED -> service + ", " + context;
            case GATEWAY -> "StepId id, " + context;
            default -> context;
        };
    }

    private String receive() {
        return mayFail(step.name()) + """
            if (!signal.approves()) {
                throw new StepRefusedException("rejected");
            }
            received.add("%s");
            """.formatted(step.name());
    }

    private String mayFail(String target) {
        return saga.hasFailingHandlers() ? "troubles.enter(order.run(), \"%s\");\n".formatted(target) : "";
    }

    private String work() {
        var first = step.legs().getFirst();
        return switch (step.work()) {
            case CALL, FAN_OUT -> step.legs().stream().map(this::call).collect(joining());
            case CHAIN -> call(first);
            case DELIVERY -> deposit(first);
            case EXTERNAL -> book(first);
            case MIXED -> deposit(first) + book(step.legs().getLast());
            case GATEWAY -> gateway(first, false, deadline());
            case AWAIT, SLEEP -> throw new IllegalStateException(step + " only waits");
        };
    }

    private String undo() {
        var first = step.legs().getFirst();
        return switch (step.work()) {
            case CALL, DELIVERY -> refund('"' + first + '"');
            case FAN_OUT, CHAIN -> """
                for (var leg : List.copyOf(recorded)) {
                    if (leg.startsWith("%s.")) {
                        recorded.remove(leg);
                        %s    }
                }
                """.formatted(step.name(), refund("leg"));
            case EXTERNAL -> cancel(first);
            case MIXED -> refund('"' + first + '"') + cancel(step.legs().getLast());
            case GATEWAY -> gateway(first, true, "");
            case AWAIT, SLEEP -> throw new IllegalStateException(step + " only waits");
        };
    }

    private String call(String leg) {
        return "ctx.call(%s, new Account.Change(order.run(), \"%s\", 1)%s);\n"
                .formatted(account('"' + leg + '"'), leg, deadline());
    }

    private String deadline() {
        return step.has(Trait.DEADLINE) ? ", Duration.ofSeconds(3)" : "";
    }

    private String deposit(String leg) {
        return "ctx.deliverTo(%s).send(new Account.Deposit(order.run(), \"%s\"));\n"
                .formatted(account('"' + leg + '"'), leg);
    }

    private String refund(String leg) {
        return (step.has(Trait.UNDONE_BY_DELIVERY)
                        ? "ctx.deliverTo(%s).send(new Account.Refund(order.run(), %s));\n"
                        : "ctx.call(%s, new Account.Change(order.run(), %s, -1));\n")
                .formatted(account(leg), leg);
    }

    private String account(String leg) {
        return (step.has(Trait.OPAQUE)
                        ? "AccountRef.of(ctx, Account.keyOf(order.run(), %s))"
                        : "account(ctx, order, %s)")
                .formatted(leg);
    }

    private String book(String leg) {
        var book = step.has(Trait.STATIC_SERVICE)
                ? "BookingService.current().book(order.run() + \"%s\", order.run(), \"%<s\");\n".formatted(leg)
                : "service.book(id.toString(), order.run(), \"%s\");\n".formatted(leg);
        var refuse =
                step.has(Trait.REFUSES_BY_CONTEXT) ? "ctx.refuse(e)" : "throw new StepRefusedException(e.toString())";
        return step.has(Trait.ABORTS_ON_REFUSAL)
                ? book
                : "try {\n    %s} catch (Troubles.Declined e) {\n    %s;\n}\n".formatted(book, refuse);
    }

    private String cancel(String leg) {
        return (step.has(Trait.UNDONE_WITH_OWN_ID)
                        ? "service.cancelOnce(id.forUndo().toString(), id.toString(), order.run(), \"%s\");\n"
                        : "service.cancel(id.toString(), order.run(), \"%s\");\n")
                .formatted(leg);
    }

    private static String gateway(String leg, boolean cancels, String deadline) {
        return "ctx.call(GatewayRef.of(ctx, order.run()), new Gateway.Request(id.toString(), \"%s\", %s)%s);\n"
                .formatted(leg, cancels, deadline);
    }

    private static String procedure(String name, String parameters, String body) {
        return "void %s(%s) {\n%s}\n".formatted(name, parameters, body.indent(4));
    }
}
