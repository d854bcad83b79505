/** Reads facts about the application's classes from their class files, which needs no reflection. */
@NullMarked
package dev.casty.runtime.classfile;

import org.jspecify.annotations.NullMarked;
