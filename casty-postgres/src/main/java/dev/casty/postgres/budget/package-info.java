/** The optional bound on a journal's connections. This package only counts, and knows nothing about connections. */
@NullMarked
package dev.casty.postgres.budget;

import org.jspecify.annotations.NullMarked;
