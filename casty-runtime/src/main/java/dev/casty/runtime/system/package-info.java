/** The actor system of one process. It spawns, reactivates and inspects top-level actors, and shuts them down. */
@NullMarked
package dev.casty.runtime.system;

import org.jspecify.annotations.NullMarked;
