/**
 * The code that serves only nodes of the previous release, commit 4589e09d. The next release deletes it, and puts here
 * what it needs for nodes of this one.
 */
@NullMarked
package dev.casty.cluster.previous;

import org.jspecify.annotations.NullMarked;
