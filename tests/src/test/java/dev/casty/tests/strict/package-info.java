/** Tests of the rules that keep a retried handler or a saga from repeating a change. */
@NullMarked
package dev.casty.tests.strict;

import org.jspecify.annotations.NullMarked;
