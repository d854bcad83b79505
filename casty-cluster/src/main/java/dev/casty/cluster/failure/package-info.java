/**
 * Serialization of the causes of failed asks, which look the same on every node, including the actor's own. An
 * exception is reconstructed if its class has a codec, and becomes a {@link dev.casty.cluster.RemoteFailure} otherwise.
 */
@NullMarked
package dev.casty.cluster.failure;

import org.jspecify.annotations.NullMarked;
