/** Tests of the actor context's methods. */
package dev.casty.tests.context;
