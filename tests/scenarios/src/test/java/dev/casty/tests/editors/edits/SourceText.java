package dev.casty.tests.editors.edits;

import static java.util.stream.Collectors.joining;

import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Collects the imports of one source file while its class is written. */
final class SourceText {
    private final Layout layout;
    private final String packageName;
    private final Set<String> imports = new TreeSet<>(Set.of("dev.casty.annotation.*"));

    private SourceText(Layout layout, Place place) {
        this.layout = layout;
        packageName = layout.packageOf(place);
    }

    static String of(Declared type, Layout layout) {
        var file = new SourceText(layout, type.place);
        var body = type.source(file);
        return (file.packageName.isEmpty() ? "" : "package " + file.packageName + ";\n\n")
                + file.imports.stream().map(each -> "import " + each + ";\n").collect(joining()) + "\n" + body;
    }

    static String block(String header, Stream<String> members) {
        return header + " {\n" + members.map(each -> each.indent(4)).collect(joining()) + "}\n";
    }

    /** Imports a top-level class if necessary, and returns its simple name. */
    String use(Place home, String name) {
        if (!layout.packageOf(home).equals(packageName)) {
            imports.add(layout.packageOf(home) + "." + name);
        }
        return name;
    }
}
