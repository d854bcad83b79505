package dev.casty.tests.workflows;

import static java.util.stream.Collectors.joining;

import dev.casty.tests.workflows.SagaShape.Change;
import dev.casty.tests.workflows.StepShape.Work;
import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;

/** Writes one release of a saga class, together with its {@link Client} and an actor that delivers its messages. */
final class SagaWriter {
    private final SagaShape saga;
    private final boolean isSecondRelease;

    SagaWriter(SagaShape saga, boolean isSecondRelease) {
        this.saga = saga;
        this.isSecondRelease = isSecondRelease;
    }

    /** Returns the classes by name, without their imports. */
    Map<String, String> classes() {
        var classes = new TreeMap<String, String>();
        classes.put(saga.className(), sagaClass());
        classes.put(saga.className() + "Client", named(client()));
        if (!saga.awaits().isEmpty()) {
            classes.put(saga.className() + "Courier", named(courier()));
        }
        return classes;
    }

    String sagaClass() {
        return named("""
            @Saga
            @Keyed("Flow#")
            @RequestRetention(time = "%dm")
            abstract class Flow# {
                record Order(String run, List<Integer> skipped) {}
                record Audit() {}
                record GetReceived() {}

                Order order = new Order("", List.of());
                List<String> recorded = new ArrayList<>();
                List<String> received = new ArrayList<>();
            %s
            %s
            %s
                @On
                List<String> getReceived(GetReceived query) {
                    return List.copyOf(received);
                }
                private static AccountRef account(Flow#Context ctx, Order order, String leg) {
                    return AccountRef.of(ctx, order.run() + "." + Math.floorMod(leg.hashCode(), 3));
                }
            }
            """.formatted(
                        Runner.RETENTION.toMinutes(),
                        start().indent(4),
                        steps().indent(4),
                        results().indent(4)));
    }

    private String start() {
        var constructor = saga.hasFailingHandlers() ? """
            final transient Troubles troubles;

            Flow#(String key, @Provided Troubles troubles) {
                this.troubles = troubles;
            }
            """ : "Flow#(String key) {}\n";
        return constructor + (saga.callsOutsideSteps() ? """
            @Start
            void place(Order placed, Flow#Context ctx) {
                order = placed;
                ctx.call(AccountRef.of(ctx, order.run()), new Account.Change(order.run(), "%s", 1));
            }
            @On
            void audit(Audit audit, Flow#Context ctx) {
                ctx.call(AccountRef.of(ctx, order.run()), new Account.Change(order.run(), "%s", 1));
            }
            """.formatted(Trouble.OPENING, Trouble.AUDIT) : """
                @Start
                void place(Order placed) {
                    order = placed;
                }
                """);
    }

    private String steps() {
        var change = saga.change();
        var methods = new ArrayList<>(saga.steps().stream().map(this::step).toList());
        if (isSecondRelease && change.kind() == Change.Kind.MOVE) {
            var moved = saga.steps().get(change.step());
            methods.add(change.position(), new StepWriter(saga, moved).method(moved.name() + SagaShape.MOVED, ""));
        }
        return String.join("\n", methods);
    }

    private String step(StepShape step) {
        var writer = new StepWriter(saga, step);
        var name = step.name();
        if (!isSecondRelease && saga.change().is(Change.Kind.ADD, step)) {
            return "";
        }
        var method = !isSecondRelease || saga.change().step() != step.number()
                ? writer.method(name, "")
                : switch (saga.change().kind()) {
                    case ADD -> writer.method(name, "");
                    case RENAME -> writer.method(name + "Renamed", "@StableName(\"" + name + "\")\n");
                    case RETIRE -> writer.method(name, "@Retired\n");
                    case MOVE -> writer.method(name, "@Retired(replacedBy = \"" + name + SagaShape.MOVED + "\")\n");
                };
        return method + writer.companions();
    }

    private String results() {
        var chains = saga.steps().stream()
                .filter(each -> each.work() == Work.CHAIN)
                .map(each -> new StepWriter(saga, each).secondCall())
                .collect(joining());
        var isRecorded =
                saga.reversesUnknownCalls() ? "!(result instanceof Result.Refused)" : "result instanceof Result.Done";
        return """
            @OnResult(Account.class)
            void changed(Account.Change call, Result<Integer> result, Flow#Context ctx) {
                if (%s && call.amount() > 0) {
                    recorded.add(call.leg());
                }
            %s}
            @OnResult(Gateway.class)
            void requested(Gateway.Request call, Result<Void> result) {}
            """.formatted(isRecorded, chains.indent(4));
    }

    private String client() {
        return """
            public final class Flow#Client implements Client {
                public ActorRef saga(ActorSystem node, String key) {
                    return Flow#Ref.of(node, key);
                }
                public CompletionStage<?> start(ActorSystem node, String key, String run, List<Integer> skipped) {
                    return Flow#Ref.of(node, key).once(run).askAsync(new Flow#.Order(run, skipped), TIMEOUT);
                }
                public CompletionStage<?> signal(ActorSystem node, String key, String id, int step, boolean approves) {
                %s    throw new IllegalArgumentException("no such step: " + step);
                }
                public CompletionStage<?> deliverSignal(ActorSystem node, String key, String id, int step) {
                    %s;
                }
                public CompletionStage<?> cancel(ActorSystem node, String key, boolean aborts) {
                    var saga = Flow#Ref.of(node, key);
                    return aborts ? saga.askAsync(new Abort("test"), TIMEOUT) : saga.askAsync(new Cancel("test"), TIMEOUT);
                }
                public void audit(ActorSystem node, String key) {
                    Flow#Ref.of(node, key).as(Flow#.Audit.class).send(new Flow#.Audit());
                }
                public SagaStatus status(ActorSystem node, String key) {
                    return Flow#Ref.of(node, key).ask(new GetStatus(), TIMEOUT);
                }
                public List<String> received(ActorSystem node, String key) {
                    return Flow#Ref.of(node, key).ask(new Flow#.GetReceived(), TIMEOUT);
                }
                public Map<String, Integer> balances(ActorSystem node, String run) {
                    return Account.balances(node, run);
                }
            }
            """.formatted(
                forEachAwait("return Flow#Ref.of(node, key).once(id).askAsync(new Flow#.Signal%d(approves), TIMEOUT)"),
                saga.awaits().isEmpty()
                        ? "throw new IllegalArgumentException(\"no such step: \" + step)"
                        : "return Flow#CourierRef.of(node, key).once(id).askAsync(step, TIMEOUT)");
    }

    private String courier() {
        return """
            @Actor
            @Durable
            @Keyed("Flow#.courier")
            final class Flow#Courier {
                final String key;

                Flow#Courier(String key) {
                    this.key = key;
                }
                @On
                void forward(Integer step, Flow#CourierContext ctx) {
                %s}
                @On
                void accepted(SagaStatus status) {}
            }
            """.formatted(forEachAwait("ctx.deliverTo(Flow#Ref.of(ctx, key)).send(new Flow#.Signal%d(true))"));
    }

    private String forEachAwait(String statement) {
        return saga.awaits().stream()
                .map(each -> "if (step == %d) %s;\n".formatted(each.number(), statement.formatted(each.number())))
                .collect(joining());
    }

    private String named(String text) {
        return text.replace("Flow#", saga.className());
    }
}
