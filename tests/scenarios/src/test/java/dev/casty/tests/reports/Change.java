package dev.casty.tests.reports;

/** The ways in which a program's second release can differ from its first. */
enum Change {
    ADDS_VIEW,
    REMOVES_VIEW,
    ADDS_FIELD_AND_COLUMN,
    ADDS_COLUMN_OF_OLD_FIELD,
    REMOVES_COLUMN,
    RENAMES_COLUMN,
    CHANGES_COLUMN_TYPE,
    CHANGES_INDEXES,
    RAISES_VIEW_VERSION,

    /** Renames a constant that states contain, with {@code @StableName}. */
    RENAMES_STORED_CONSTANT,

    /** Renames a constant that only the row uses, without {@code @StableName}. */
    RENAMES_ROW_CONSTANT,

    /** Migrates the balance from euros to cents, with a {@code @Revert} method. */
    MIGRATES_REVERSIBLY,
    MIGRATES_ONE_WAY,

    /** Adds a fee and a sensitive phone number to payments, and the number to the state and the view. */
    ADDS_COMPONENTS,
    ADDS_EVENT_CLASS,
    ADDS_EVENT_LOG,

    /** Adds the tills, and includes them in a projection. */
    ADDS_EMITTER,

    /** Includes the tills, which the first release has too, in a projection. */
    INCLUDES_EMITTER,
    ADDS_PROJECTION,
    REMOVES_PROJECTION,
    CHANGES_PARTITIONS
}
