/** Checks that editors and incremental builds give the same errors and the same program as a clean build. */
package dev.casty.tests.editors;
