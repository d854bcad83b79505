package dev.casty.tests.classes;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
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

    String message = "~record Change#(" + COMPONENTS + ") {}";
    String signature = "@On ~String change#(Change# message)";
    String result = "reply";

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

    void show(String... expressions) {
        shown.addAll(List.of(expressions));
    }

    /** Returns the handler, with the operations that have been added so far. */
    String handler() {
        var cases = new ArrayList<String>();
        for (var each : operations) {
            boolean isStatement = each.endsWith(";") || each.endsWith("}");
            cases.add("case " + (cases.size() + 1) + " -> "
                    + (isStatement ? "{ " + each + " yield \"done\"; }" : "\"\" + (" + each + ");"));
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
