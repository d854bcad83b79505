/**
 * Connects a node to the coordination store, which either the founders run or is external. It also replaces founders
 * that are lost.
 */
@NullMarked
package dev.casty.cluster.replicated.coordination;

import org.jspecify.annotations.NullMarked;
