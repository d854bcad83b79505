/** Measures what an old instance costs the new one during a deployment with {@code handover(true)}. */
@NullMarked
package dev.casty.benchmarks.handover;

import org.jspecify.annotations.NullMarked;
