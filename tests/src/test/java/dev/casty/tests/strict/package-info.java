/** Tests of the rules that version 3 of the defaults adds. */
@NullMarked
package dev.casty.tests.strict;

import org.jspecify.annotations.NullMarked;
