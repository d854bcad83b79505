package dev.casty.lint;

import com.sun.source.util.TreePath;
import dev.casty.lint.source.ClassIndex;

/**
 * A rule for method calls in any class, whether or not it is an actor. Like a {@link Check}, it must tolerate code with
 * compile errors.
 */
interface CallCheck {
    /** Checks a call or method reference. It runs for each one in a compilation, so it should test the method first. */
    void check(ClassIndex index, TreePath call, Warnings warnings);
}
