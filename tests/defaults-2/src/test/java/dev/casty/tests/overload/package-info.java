/** Tests overload with the older defaults. */
package dev.casty.tests.overload;
