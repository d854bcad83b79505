/** Checks a trace against the delivery guarantees. Nothing here depends on Casty, and a check reports only what the trace proves. */
@NullMarked
package dev.casty.tests.guarantees.oracle;

import org.jspecify.annotations.NullMarked;
