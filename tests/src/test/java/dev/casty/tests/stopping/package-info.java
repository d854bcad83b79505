/** Tests of stopping actors and closing systems. */
package dev.casty.tests.stopping;
