/**
 * Read-only snapshots of a running system, for dashboards and diagnostic tools. The entry point is
 * {@link dev.casty.ActorSystem#inspector}. All reports are immutable. They are taken while the actors keep running, so
 * their values are approximate and may not be consistent with each other. {@link dev.casty.inspect.Operations} adds
 * cluster-wide views and repairs.
 */
@NullMarked
package dev.casty.inspect;

import org.jspecify.annotations.NullMarked;
