/**
 * Finds the actors in a journal and reconstructs their states without their classes. It also defines the format of
 * export files.
 */
@NullMarked
package dev.casty.journal.tool.state;

import org.jspecify.annotations.NullMarked;
