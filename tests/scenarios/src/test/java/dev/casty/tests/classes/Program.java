package dev.casty.tests.classes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The sources of one generated actor: its class, the chain of its superclasses, and other top-level types. */
final class Program {
    static final String ACTOR = "Subject";

    static final String REFUSAL = "ArithmeticException";

    private static final String IMPORTS = """
        import dev.casty.Behavior;
        import dev.casty.annotation.*;
        import java.math.*;
        import java.time.*;
        import java.util.*;
        import java.util.concurrent.*;
        import java.util.function.*;
        """;

    private final Blueprint blueprint;
    private final String packageName;
    private final List<Part> parts = new ArrayList<>();
    private final List<Layer> bases = new ArrayList<>();
    private final Layer actor = new Layer(ACTOR, false, "@Actor @Durable public final");
    private final Map<String, String> types = new TreeMap<>();

    Program(Blueprint blueprint, String packageName) {
        this.blueprint = blueprint;
        this.packageName = packageName;
    }

    void add(Feature feature) {
        var part = new Part(this, feature, blueprint.seed());
        feature.write(part);
        part.finish();
        parts.add(part);
    }

    Blueprint blueprint() {
        return blueprint;
    }

    String packageName() {
        return packageName;
    }

    List<Part> parts() {
        return parts;
    }

    Layer actor() {
        return actor;
    }

    /** Inserts a class directly above the actor's, or at the top if it is in the library, as libraries usually are. */
    void addBase(Layer base) {
        bases.add(base.isInLibrary() ? 0 : bases.size(), base);
    }

    void declareRefusal() {
        actor.modifiers = "@Actor(refusals = " + REFUSAL + ".class) @Durable public final";
    }

    /** Whether a refusal needs a new instance, because a field may have been derived from the state. */
    boolean restartsAtRefusal() {
        return listing().contains("transient ");
    }

    void addRoot(Layer root) {
        bases.addFirst(root);
    }

    /** Returns the classes of the hierarchy, from the top down. */
    List<Layer> layers() {
        var layers = new ArrayList<>(bases);
        layers.add(actor);
        return layers;
    }

    void addType(boolean isInLibrary, String name, String text) {
        types.put(fileName(isInLibrary, name), text);
    }

    /** Returns the source texts by file name. */
    Map<String, String> sources() {
        var bodies = bodies();
        boolean hasLibrary = bodies.keySet().stream().anyMatch(Program::isInLibrary);
        var imports = IMPORTS + "import " + packageName + ".*;\n"
                + (hasLibrary ? "import " + packageName + ".library.*;\n" : "");
        bodies.replaceAll((file, body) ->
                "package " + packageName + (isInLibrary(file) ? ".library" : "") + ";\n" + imports + body);
        return bodies;
    }

    /** Returns the sources without their package declarations and imports. */
    String listing() {
        return bodies().entrySet().stream()
                .map(each -> "// " + each.getKey() + "\n" + each.getValue())
                .collect(Collectors.joining());
    }

    private Map<String, String> bodies() {
        var bodies = new TreeMap<>(types);
        var superclass = "";
        for (var each : layers()) {
            bodies.put(fileName(each.isInLibrary(), each.name()), each.source(superclass));
            superclass = each.asSuperclass();
        }
        return bodies;
    }

    private String fileName(boolean isInLibrary, String type) {
        return packageName + (isInLibrary ? "/library/" : "/") + type + ".java";
    }

    private static boolean isInLibrary(String fileName) {
        return fileName.contains("/library/");
    }
}
