/**
 * Links between node processes, which deliver items in order and without duplicates as long as both sides consider each
 * other members. This package defines only an item's kind and recipient; higher layers define its content.
 * It also introduces nodes to each other, and matches requests with their responses.
 */
@NullMarked
package dev.casty.cluster.link;

import org.jspecify.annotations.NullMarked;
