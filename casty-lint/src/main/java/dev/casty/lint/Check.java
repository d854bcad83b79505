package dev.casty.lint;

import com.sun.source.util.TreePath;
import dev.casty.lint.source.ClassIndex;

/** A rule for method bodies. It must tolerate code with compile errors, in which trees may have no element or type. */
interface Check {
    /** Checks one actor or behavior, without the actors and behaviors nested in it. */
    void check(ClassIndex index, TreePath actor, Warnings warnings);
}
