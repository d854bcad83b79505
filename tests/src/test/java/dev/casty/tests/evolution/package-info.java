/** Tests of schema evolution, in which one version of a class reads the state that another version wrote. */
@NullMarked
package dev.casty.tests.evolution;

import org.jspecify.annotations.NullMarked;
