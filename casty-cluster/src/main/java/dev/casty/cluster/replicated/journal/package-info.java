/**
 * The journal that replicated actors write to, and the identity of the node's own journal beneath it: its storage ID,
 * and a generation by which a journal that was restored from a backup is detected and reset.
 */
@NullMarked
package dev.casty.cluster.replicated.journal;

import org.jspecify.annotations.NullMarked;
