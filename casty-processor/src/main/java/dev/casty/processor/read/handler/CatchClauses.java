package dev.casty.processor.read.handler;

import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.source.Tokens;

/** Searches the {@code catch} clauses in the source files of a class and its supertypes. */
public final class CatchClauses {
    private CatchClauses() {}

    /** Returns whether a clause names an exception with this simple name; false if the source is unavailable. */
    public static boolean mention(Compilation compilation, TypeHierarchy hierarchy, String exception) {
        return hierarchy.classes().stream()
                .filter(compilation::hasJavaSource)
                .map(compilation.names().sourceFiles()::tokensOf)
                .anyMatch(each -> mention(each, exception));
    }

    private static boolean mention(Tokens file, String exception) {
        return file.indexesOf("catch")
                .filter(at -> file.is(at + 1, "("))
                .anyMatch(at -> file.inside(at + 1).list().contains(exception));
    }
}
