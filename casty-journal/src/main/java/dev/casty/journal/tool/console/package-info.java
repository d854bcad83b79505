/**
 * Terminal output: escaping, tables, spelling suggestions, usage errors and exit statuses. All other packages of the
 * tool build on this one.
 */
@NullMarked
package dev.casty.journal.tool.console;

import org.jspecify.annotations.NullMarked;
