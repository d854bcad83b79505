/** Tests of keyed actors, through the public API and on every kind of storage. */
@NullMarked
package dev.casty.tests.keys;

import org.jspecify.annotations.NullMarked;
