package dev.casty.processor.model;

import java.util.List;

/** A class whose name journals store together with its values. */
public interface StoredType {
    /** Returns the name that is written. */
    String stableName();

    /** Returns the names from before a rename, which are only read, and only if no other class has that stable name. */
    List<String> aliases();
}
