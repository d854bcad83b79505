/** The library of the programs in {@code releases}, which run in processes of their own. */
package dev.casty.tests.stored.reader;
