/** Injects faults into clusters of real processes, and checks Casty's guarantees against their logs. */
@NullMarked
package dev.casty.tests.faults;

import org.jspecify.annotations.NullMarked;
