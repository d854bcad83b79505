/** Tests of the codecs that the processor generates for messages and replies. */
@NullMarked
package dev.casty.tests.codecs;

import org.jspecify.annotations.NullMarked;
