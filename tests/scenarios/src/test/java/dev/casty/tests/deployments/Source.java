package dev.casty.tests.deployments;

import static java.util.stream.Collectors.joining;

import dev.casty.tests.deployments.Program.Migration;
import dev.casty.tests.deployments.Type.Enumeration;
import dev.casty.tests.deployments.Type.Many;
import dev.casty.tests.deployments.Type.Part;
import dev.casty.tests.deployments.Type.Product;
import dev.casty.tests.deployments.Type.Scalar;
import dev.casty.tests.deployments.Type.Sum;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Writes a program as Java. Its handlers leave their work to a {@link Script}, which keeps the source short. */
record Source(Program program) {
    /** The key of the actor that has the state. */
    static final String KEY = "main";

    private static final String ACTOR = """
        @Actor @Durable @Keyed("{A}") @Supervised(maxRestarts = 10_000) %s
        final class {A} {
            record Run(int task) {}
        %s
            String padding = "";
        %s
            private final transient {P}.Script script;
            {A}(String key, @Provided {P}.Script script) { this.script = script; }
        %s
            @On void run(Run run, {A}Context ctx) {
                for (var effect : script.run(run.task(), this, ctx)) {
        %s
                }
            }
            static final class Client implements {P}.Client {
                public void run(ActorSystem system, int task) { {A}Ref.of(system, "{K}").ask(new Run(task)); }
                public List<?> events(ActorSystem system) { return %s; }
                public void enqueue(ActorSystem system, dev.casty.postgres.PostgresOutbox outbox, java.sql.Connection connection, Object effect) {
        %s
                }
            }
        }
        """;

    String text() {
        var event = program.carriers.get(Carrier.EVENT);
        return ACTOR.formatted(
                        (event == null ? "" : "@EventLog @Emits({A}." + java(event) + ".class) ")
                                + (program.migration == null ? "" : "@StateVersion(2) ")
                                + dropped(program.name),
                        program.declared.stream().map(this::declaration).collect(joining("\n")),
                        program.fields.stream().map(this::field).collect(joining("\n")) + migration(program.migration),
                        forCarriers(this::handler),
                        forCarriers(this::effect),
                        event == null
                                ? "List.of()"
                                : "{A}Ref.of(system, \"{K}\").history().stream().map(each -> each.event()).toList()",
                        forCarriers(this::enqueue))
                .replace("{A}", program.name)
                .replace("{K}", KEY)
                .replace("{P}", Source.class.getPackageName());
    }

    private String forCarriers(BiFunction<Carrier, String, String> line) {
        return program.carriers.entrySet().stream()
                .map(each -> line.apply(each.getKey(), java(each.getValue())))
                .filter(each -> !each.isEmpty())
                .collect(joining("\n"));
    }

    private String handler(Carrier carrier, String type) {
        var retry = carrier.isGivenUp()
                ? "@Retry(maxAttempts = 1)"
                : "@Retry(maxAttempts = Retry.UNLIMITED, initialBackoff = \"1h\", maxBackoff = \"1h\")";
        return carrier == Carrier.EVENT
                ? ""
                : "    @On %s void on%2$s(%2$s message, {A}Context ctx) { if (!script.accepts(message)) %3$s; }"
                        .formatted(
                                retry,
                                type,
                                carrier == Carrier.STASH
                                        ? "ctx.stash()"
                                        : "throw new IllegalStateException(\"not yet\")");
    }

    private String effect(Carrier carrier, String type) {
        var statement = switch (carrier) {
            case EVENT -> "ctx.emit(each)";
            case REMINDER -> "ctx.remind(\"r\" + run.task(), Duration.ofDays(1), each)";
            default -> "ctx.deliverTo({A}Ref.of(ctx.system(), \"" + carrier.receiver() + "\")).send(each)";
        };
        return carrier.isOutbox() ? "" : "            if (effect instanceof " + type + " each) " + statement + ";";
    }

    private String enqueue(Carrier carrier, String type) {
        return carrier.isOutbox()
                ? "            if (effect instanceof %s each) outbox.deliverTo(connection, {A}Ref.of(system, \"%s\")).send(each);"
                        .formatted(type, carrier.receiver())
                : "";
    }

    private String field(Part field) {
        var initializer = !(field.type() instanceof Many many)
                ? ""
                : switch (many.shape()) {
                    case LIST -> " = new ArrayList<>()";
                    case SET -> " = new LinkedHashSet<>()";
                    case MAP -> " = new LinkedHashMap<>()";
                    case OPTIONAL -> " = Optional.empty()";
                };
        return "    " + variable(field, program.javaName(field.name())) + initializer + ";";
    }

    private String migration(@Nullable Migration migration) {
        if (migration == null) {
            return "";
        }
        var old = migration.field().name();
        var name = program.javaName(old);
        return ("""

                            record V1(%1$s) {}
                            record V2(%2$s) {}
                            @Migrate(from = 1, sameMeaning = {%7$s})
                            static V2 migrate(V1 old) { return new V2(old.%3$s()%5$s); }
                        """
                        + (migration.hasRevert()
                                ? "    @Revert(to = 1) static V1 revert(V2 state) { return new V1(state.%4$s()%6$s); }"
                                : ""))
                .formatted(
                        variable(migration.field(), old),
                        variable(migration.field(), name),
                        old,
                        name,
                        migration.scales() ? " * 100" : "",
                        migration.scales() ? " / 100" : "",
                        unchangedClasses());
    }

    /** A migration converts one field, so every message and event keeps its meaning. */
    private String unchangedClasses() {
        return program.declared.stream()
                .map(each -> ", " + java(each) + ".class")
                .collect(joining("", "Run.class", ""));
    }

    private String declaration(Type type) {
        return "    "
                + switch (type) {
                    case Product product -> record(product);
                    case Enumeration choice ->
                        choice.constants().stream()
                                .map(each -> stableName(each, "") + program.javaName(each))
                                .collect(joining(", ", "enum " + choice.name() + " { ", " }"));
                    default -> "sealed interface " + java(type) + " {}";
                };
    }

    private String record(Product product) {
        var parent = program.declared(Sum.class).stream()
                .filter(each -> each.subtypes().contains(product))
                .findFirst();
        return storedNames(product.name(), parent.orElse(null)) + dropped(product.name()) + "record "
                + java(product)
                + product.parts().stream()
                        .map(each -> variable(each, program.javaName(each.name())))
                        .collect(joining(", ", "(", ")"))
                + parent.map(each -> " implements " + each.name()).orElse("") + " {}";
    }

    /** A renamed event of a sealed type keeps both its binary name and its name as a subtype. */
    private String storedNames(String stored, @Nullable Sum parent) {
        if (parent == null) {
            return stableName(stored, "app.{A}$");
        } else if (parent.equals(program.carriers.get(Carrier.EVENT)) && program.renamed.contains(stored)) {
            return stableName(stored, "app.{A}$") + "@SubtypeName(\"" + stored + "\") ";
        }
        return stableName(stored, "");
    }

    private String variable(Part part, String name) {
        return (program.sensitive.contains(part.name()) ? "@Sensitive " : "")
                + (program.required.contains(part.name()) ? "@Required " : "")
                + stableName(part.name(), "") + java(part.type()) + " " + name;
    }

    private String stableName(String stored, String qualifier) {
        return program.renamed.contains(stored) ? "@StableName(\"" + qualifier + stored + "\") " : "";
    }

    private String dropped(String holder) {
        var names = program.dropped.entrySet().stream()
                .filter(each -> each.getValue().equals(holder))
                .map(Map.Entry::getKey)
                .sorted()
                .collect(joining("\", \""));
        return names.isEmpty() ? "" : "@Dropped({\"" + names + "\"}) ";
    }

    private String java(Type type) {
        return switch (type) {
            case Scalar.INT -> "int";
            case Scalar.LONG -> "long";
            case Scalar.TEXT -> "String";
            case Many many ->
                switch (many.shape()) {
                            case LIST -> "List<";
                            case SET -> "Set<";
                            case MAP -> "Map<String, ";
                            case OPTIONAL -> "Optional<";
                        }
                        + boxed(many.element()) + ">";
            case Product product -> program.javaName(product.name());
            case Sum sum -> sum.name();
            case Enumeration choice -> choice.name();
        };
    }

    private String boxed(Type type) {
        return type == Scalar.INT ? "Integer" : type == Scalar.LONG ? "Long" : java(type);
    }
}
