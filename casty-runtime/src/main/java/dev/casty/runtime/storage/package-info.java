/**
 * Journals, which store opaque entries by key and know nothing about the actors that write them. {@code file} is the
 * write-ahead log, and {@code journal} and {@code readmodel} have the interfaces that every kind of journal shares.
 */
@NullMarked
package dev.casty.runtime.storage;

import org.jspecify.annotations.NullMarked;
