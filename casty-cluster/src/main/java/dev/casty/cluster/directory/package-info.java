/**
 * The distributed directory that locates unsharded clustered actors. An entry is held by the name's
 * {@linkplain dev.casty.cluster.directory.HomeNodes home nodes}, the first of which creates the actor; entries of
 * actors that are bound to a node are gossiped to all nodes.
 */
@NullMarked
package dev.casty.cluster.directory;

import org.jspecify.annotations.NullMarked;
