package dev.casty.tests.classes;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;

/**
 * The code that one feature adds to an actor: some fields, and a handler that applies numbered operations to them.
 * Operation 0 shows the fields. The other operations take the argument {@code n}.
 *
 * <p>In all source text, {@code #} stands for a number that makes the part's names unique, and {@code ~} for the
 * modifier that makes a member accessible from the actor's package.
 */
final class Part {
    /** The components of every message. The handler throws after the operation if {@code fails} is set. */
    static final String COMPONENTS = "int operation, int n, boolean fails";

    static final String CONTEXT = Program.ACTOR + "Context ctx";

    /** The number of the operation that runs {@link #release}. */
    static final int RELEASE = -1;

    /** The number of the operation that runs {@link #refusedChange}, and then refuses its message. */
    static final int REFUSE = -2;

    String message = "~record Change#(" + COMPONENTS + ") {}";
    String signature = "@On ~String change#(Change# message)";
    String result = "reply";

    /** The statements that drop the references which no restart can preserve, or an empty string if there are none. */
    String release = "";

    /** The statements that the actor must roll back in place, or an empty string if the part never refuses. */
    String refusedChange = "";

    /** Whether the references that {@link #release} drops are still valid after a refusal. */
    boolean survivesRefusal = true;

    /** Whether a callback or a message to the actor itself may still be queued when the handler replies. */
    boolean leavesWork;

    /** Turns the text of the handler into the member that is added to the class. */
    UnaryOperator<String> handlerWrapper = UnaryOperator.identity();

    private final Program program;
    private final Feature feature;
    private final SplittableRandom random;
    private final List<String> variants = new ArrayList<>();
    private final List<String> prologue = new ArrayList<>();
    private final List<String> operations = new ArrayList<>();
    private final List<String> shown = new ArrayList<>();
    private Layer layer;

    /** The choices of a part don't depend on the other features, so that those can be dropped. */
    Part(Program program, Feature feature, long seed) {
        this.program = program;
        this.feature = feature;
        random = new SplittableRandom(seed * 31 + feature.name().hashCode()).split();

        var layers = program.layers();
        layer = layers.get(random.split().nextInt(layers.size()));
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    boolean oneIn(int calls) {
        return random.nextInt(calls) == 0;
    }

    /** Makes a choice that reports mention. */
    String variant(String... names) {
        var chosen = oneOf(List.of(names));
        variants.add(chosen);
        return chosen;
    }

    Layer layer() {
        return layer;
    }

    Layer actor() {
        return program.actor();
    }

    /** Continues in the actor's own class. */
    void moveToActor() {
        layer = program.actor();
    }

    /** Gives the handler the parameter {@code ctx}, and continues in the actor's own class, whose context that is. */
    void addContext() {
        moveToActor();
        signature = "@On String change#(Change# message, " + CONTEXT + ")";
    }

    boolean hasContext() {
        return signature.contains(CONTEXT);
    }

    /** Continues in a new superclass of the actor. */
    void moveToNewBase(boolean isInLibrary, String modifiers) {
        layer = new Layer(expand("Base#"), isInLibrary, modifiers);
        program.addBase(layer);
    }

    /** Continues in a new class of the actor's package, above all other superclasses. */
    void moveToNewRoot() {
        layer = new Layer(expand("Root#"), false, "public abstract");
        program.addRoot(layer);
    }

    /** Continues in the class that has the {@code @OnStart} method, if there is one, because an actor has only one. */
    void moveToStartHook() {
        layer = program.layers().stream()
                .filter(each -> !each.startStatements.isEmpty())
                .findFirst()
                .orElse(layer);
    }

    void member(String text) {
        layer.members.add(expand(text));
    }

    /** Adds a top-level type to the package of the current class. */
    void type(String name, String text) {
        program.addType(layer.isInLibrary(), expand(name), expand(text).indent(0));
    }

    /** Declares a field, with the statements that initialize it. */
    void field(Place place, String modifiersAndType, String name, String value, String... statements) {
        var declaration = "~" + modifiersAndType + " " + name;
        var lines = new ArrayList<>(List.of(statements));
        if (place == Place.INITIALIZER) {
            member(declaration + " = " + value + ";");
        } else {
            member(declaration + ";");
            lines.addFirst(name + " = " + value + ";");
        }
        if (lines.isEmpty()) {
            return;
        }
        var code = expand(String.join(" ", lines));
        var once = expand("if (" + name + " == null) { ") + code + " }";
        switch (place) {
            case INITIALIZER, INITIALIZER_BLOCK -> member("{ " + code + " }");
            case CONSTRUCTOR -> layer.constructorStatements.add(code);
            case ON_START -> layer.startStatements.add(once);
            case HANDLER -> prologue.add(once);
        }
    }

    /** Adds operations, each of which is an expression whose value is the reply, or a sequence of statements. */
    void operations(String... added) {
        operations(List.of(added));
    }

    void operations(List<String> added) {
        operations.addAll(added);
    }

    /** Returns an operation as statements, which discard its value if it has one. */
    static String asStatement(String operation) {
        return isStatement(operation) ? operation : "Object ignored = " + operation + ";";
    }

    private static boolean isStatement(String operation) {
        return operation.endsWith(";") || operation.endsWith("}");
    }

    /** Adds the operation {@link #REFUSE}. */
    void refuseAfter(String statements) {
        refusedChange = statements;
        program.declareRefusal();
    }

    void show(String... expressions) {
        shown.addAll(List.of(expressions));
    }

    /** Returns the handler, with the operations that have been added so far. */
    String handler() {
        // An operation is repeated to make it more frequent, but each copy of its code would slow down the compiler.
        var numbers = new LinkedHashMap<String, StringJoiner>();
        for (int i = 0; i < operations.size(); i++) {
            numbers.computeIfAbsent(operations.get(i), _ -> new StringJoiner(", "))
                    .add(String.valueOf(i + 1));
        }
        var cases = new ArrayList<String>();
        numbers.forEach((each, labels) -> cases.add("case " + labels + " -> "
                + (isStatement(each) ? "{ " + each + " yield \"done\"; }" : "\"\" + (" + each + ");")));
        if (!release.isEmpty()) {
            cases.add("case " + RELEASE + " -> { " + release + " yield \"released\"; }");
        }
        if (!refusedChange.isEmpty()) {
            cases.add("case " + REFUSE + " -> { " + refusedChange + " throw new " + Program.REFUSAL + "(\""
                    + Command.FAILURE + "\"); }");
        }
        cases.add("default -> \"\" + " + String.join(" + \" \" + ", shown) + ";");
        var body = new ArrayList<>(prologue);
        body.add("int n = message.n();");
        body.add(Layer.block("String reply = switch (message.operation())", cases)
                        .strip() + ";");
        body.add("if (message.fails()) throw new IllegalStateException(\"" + Command.FAILURE + "\");");
        body.add("return " + result + ";");
        return Layer.block(signature, body);
    }

    void finish() {
        member(message);
        member(handlerWrapper.apply(handler()));
    }

    String expand(String text) {
        return text.replace("#", String.valueOf(feature.ordinal())).replace("~", layer.isInLibrary() ? "public " : "");
    }

    String handlerName() {
        return expand("change#");
    }

    /** Returns the number of operations, including the one that shows the fields. */
    int operationCount() {
        return operations.size() + 1;
    }

    Feature feature() {
        return feature;
    }

    @Override
    public String toString() {
        return feature + (variants.isEmpty() ? "" : variants.toString());
    }
}
