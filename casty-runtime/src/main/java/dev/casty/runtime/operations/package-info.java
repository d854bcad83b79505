/**
 * Implements {@link dev.casty.inspect.Operations}. {@code SystemOperations} sends each request to all nodes and merges
 * their answers; a system outside a cluster is its own only node. {@code NodeOperations} answers for the actors that one
 * node owns, mostly from its {@code EffectIndex}.
 */
@NullMarked
package dev.casty.runtime.operations;

import org.jspecify.annotations.NullMarked;
