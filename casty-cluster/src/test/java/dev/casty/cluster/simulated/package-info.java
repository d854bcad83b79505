/** Shared fixtures for simulating protocol code: virtual time, a journal, an event loop and a network. */
@NullMarked
package dev.casty.cluster.simulated;

import org.jspecify.annotations.NullMarked;
