/** Small applications whose actors are called by method. */
package dev.casty.tests.methods;
