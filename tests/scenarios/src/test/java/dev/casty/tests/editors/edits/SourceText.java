package dev.casty.tests.editors.edits;

import static java.util.stream.Collectors.joining;

import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Collects the imports of one source file while its class is written. */
final class SourceText {
    private final Place place;
    private final Set<String> imports = new TreeSet<>(Set.of("dev.casty.annotation.*"));

    private SourceText(Place place) {
        this.place = place;
    }

    static String of(Declared type) {
        var file = new SourceText(type.place);
        var body = type.source(file);
        return "package " + type.place.packageName() + ";\n\n"
                + file.imports.stream().map(each -> "import " + each + ";\n").collect(joining()) + "\n" + body;
    }

    static String block(String header, Stream<String> members) {
        return header + " {\n" + members.map(each -> each.indent(4)).collect(joining()) + "}\n";
    }

    /** Imports a top-level class if necessary, and returns its simple name. */
    String use(Place home, String name) {
        if (home != place) {
            imports.add(home.packageName() + "." + name);
        }
        return name;
    }
}
