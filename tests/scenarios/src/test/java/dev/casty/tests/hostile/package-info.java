/** Measures what large numbers of hostile connections cost a node. */
@NullMarked
package dev.casty.tests.hostile;

import org.jspecify.annotations.NullMarked;
