/**
 * The inputs from which an actor is created: a valid name and spec, and the factory for its instances. An actor is
 * either spawned by the application or reactivated from stored data by the runtime.
 */
@NullMarked
package dev.casty.runtime.cell.spawn;

import org.jspecify.annotations.NullMarked;
