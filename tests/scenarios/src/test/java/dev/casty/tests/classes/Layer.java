package dev.casty.tests.classes;

import java.util.ArrayList;
import java.util.List;

/** One class in the hierarchy of a generated actor. */
final class Layer {
    final List<String> members = new ArrayList<>();
    final List<String> interfaces = new ArrayList<>();
    final List<String> constructorParameters = new ArrayList<>();
    final List<String> constructorStatements = new ArrayList<>();
    final List<String> startStatements = new ArrayList<>();

    String modifiers;
    String typeParameters = "";
    String typeArguments = "";

    private final String name;
    private final boolean isInLibrary;

    /** @param isInLibrary whether the class is in another package than the actor */
    Layer(String name, boolean isInLibrary, String modifiers) {
        this.name = name;
        this.isInLibrary = isInLibrary;
        this.modifiers = modifiers;
    }

    String name() {
        return name;
    }

    boolean isInLibrary() {
        return isInLibrary;
    }

    String asSuperclass() {
        return name + typeArguments;
    }

    /** Returns the type of a parameter that accepts an instance of this class. */
    String asOwner() {
        return name + (typeParameters.isEmpty() ? "" : "<?>");
    }

    String source(String superclass) {
        var body = new ArrayList<>(members);
        if (!constructorStatements.isEmpty()) {
            var parameters = String.join(", ", constructorParameters);
            body.add(block("public " + name + "(" + parameters + ")", constructorStatements));
        }
        if (!startStatements.isEmpty()) {
            body.add(block("@OnStart public void start()", startStatements));
        }
        var header = modifiers + " class " + name + typeParameters
                + (superclass.isEmpty() ? "" : " extends " + superclass)
                + (interfaces.isEmpty() ? "" : " implements " + String.join(", ", interfaces));
        return block(header, body);
    }

    static String block(String header, List<String> lines) {
        var text = new StringBuilder(header).append(" {\n");
        lines.forEach(each -> text.append(each.indent(4)));
        return text.append("}\n").toString();
    }
}
