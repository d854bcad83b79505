/** Rules for all modules that connect to PostgreSQL. */
package dev.casty.tests.database;
