/** The in-memory network of a simulated cluster, and the event loops of its nodes. */
@NullMarked
package dev.casty.testkit.network;

import org.jspecify.annotations.NullMarked;
