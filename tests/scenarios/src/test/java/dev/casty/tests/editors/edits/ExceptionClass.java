package dev.casty.tests.editors.edits;

import java.util.stream.Stream;

/** An unchecked exception that no method declares. */
final class ExceptionClass extends Declared {
    ExceptionClass(String name, Place place) {
        super(name, place);
    }

    @Override
    String source(SourceText file) {
        return SourceText.block(
                "@SuppressWarnings(\"serial\")\npublic final class " + name + " extends RuntimeException",
                Stream.of("public " + name + "(String message) { super(message); }"));
    }
}
