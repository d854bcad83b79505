/**
 * Adapts a journal that all nodes share to the actors of one node. Only a shard's owner writes to it, with a fencing
 * token.
 */
@NullMarked
package dev.casty.cluster.sharedjournal;

import org.jspecify.annotations.NullMarked;
