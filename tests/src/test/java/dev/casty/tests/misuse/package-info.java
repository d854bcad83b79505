/** Tests of how the API responds to misuse. */
package dev.casty.tests.misuse;
