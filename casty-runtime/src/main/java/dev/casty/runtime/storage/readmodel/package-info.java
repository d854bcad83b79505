/**
 * The contract between the runtime and the journals that store view rows and logged events. Both are written in the
 * same commit as the entry that causes them, as its {@code Attachments}.
 */
@NullMarked
package dev.casty.runtime.storage.readmodel;

import org.jspecify.annotations.NullMarked;
