/** Checks that replicated actors in real processes are linearizable under faults. */
@NullMarked
package dev.casty.tests.faults.replicas;

import org.jspecify.annotations.NullMarked;
