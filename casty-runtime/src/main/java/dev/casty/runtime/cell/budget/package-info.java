/**
 * The memory budget, which decides which durable actors to passivate before their idle time, and when an activation may
 * load its state. It knows an actor only as a {@code Resident}.
 */
@NullMarked
package dev.casty.runtime.cell.budget;

import org.jspecify.annotations.NullMarked;
