/**
 * Locates, activates and evicts sharded actors. They write to a {@link dev.casty.cluster.hosting.StateJournal}, which
 * the node's storage provides.
 */
@NullMarked
package dev.casty.cluster.hosting;

import org.jspecify.annotations.NullMarked;
