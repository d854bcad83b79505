/** Tests of actor names, paths and identity. */
package dev.casty.tests.names;
