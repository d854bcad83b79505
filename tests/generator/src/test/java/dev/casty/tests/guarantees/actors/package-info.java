/**
 * The first release of the actors that interpret programs. The later releases are compiled from edited copies of these
 * sources, so no other package may refer to these classes.
 */
@NullMarked
package dev.casty.tests.guarantees.actors;

import org.jspecify.annotations.NullMarked;
