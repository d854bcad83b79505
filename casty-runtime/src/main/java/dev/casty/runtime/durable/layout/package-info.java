/**
 * Lets one process and a cluster take turns on the same shared journal. A journal keeps the layout in which it was first
 * written, and the other mode adapts to it, so no state is ever moved.
 */
@NullMarked
package dev.casty.runtime.durable.layout;

import org.jspecify.annotations.NullMarked;
