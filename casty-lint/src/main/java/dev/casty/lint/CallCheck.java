package dev.casty.lint;

import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;

/**
 * A rule for method calls in any class, whether or not it is an actor. Like a {@link Check}, it must tolerate code with
 * compile errors.
 */
interface CallCheck {
    /** Checks one method call. It runs for every call in a compilation, so it should test the method's name first. */
    void check(Trees trees, TreePath call, Warnings warnings);
}
