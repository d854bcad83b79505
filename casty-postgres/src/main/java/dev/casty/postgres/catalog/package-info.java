/**
 * The tables, columns, indexes and SQL views that a program needs, apart from the table versions. One description yields
 * both the repeatable scripts and the repairs that an open journal makes.
 */
@NullMarked
package dev.casty.postgres.catalog;

import org.jspecify.annotations.NullMarked;
